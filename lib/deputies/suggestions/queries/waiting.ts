import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { countPeriod } from "@/lib/core/office/rules/count-period"
import { dayOf, instantOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { fallsShort } from "../rules/signers"
import { countWords } from "../rules/words"
import { motionCounts } from "./deputies"
import { atDesk, suggestionSettingsOf } from "./desk"
import { readItems } from "./items"

/** For the desk: what is to be checked, what is to be handed over, and motions that fall short. */
export const waiting: Waiting = async ({ actor, now, zone, locale }) => {
  const where = { state: { in: ["handedIn", "accepted"] }, intake: { kind: { not: "ledger" } } }
  const groups = await db().suggestion.groupBy({
    by: ["intakeId", "state"],
    // A motion on the agenda is settled by the session itself.
    where: { ...where, proposal: { not: "agenda" } },
    _count: true,
    _min: { handedInAt: true },
    orderBy: { state: "desc" },
  })
  if (groups.length === 0 || !(await atDesk(actor))) return []
  const t = wordsFor(locale, "suggestions")
  const { periods } = await suggestionSettingsOf()
  const { ownDays } = await officeSettingsOf()
  const intakes = await db().suggestionIntake.findMany({
    where: { id: { in: groups.map(({ intakeId }) => intakeId) } },
    orderBy: { id: "asc" },
  })
  const common = { kind: t("waiting.kind"), button: t("waiting.open"), marks: "suggestionDesk" }
  const piles = intakes.flatMap((intake) =>
    groups
      .filter(({ intakeId }) => intakeId === intake.id)
      .map(({ state, _count: count, _min: { handedInAt } }): WaitingItem => {
        const from = intake.kind === "between" && handedInAt && dayOf(handedInAt, zone)
        return {
          ...common,
          code: state === "handedIn" ? "suggestions_to_check" : "suggestions_to_hand_over",
          id: intake.id,
          due: from ? instantOf(countPeriod(from, periods.handOver, ownDays).due, "23:59", zone) : null,
          sentence: t(state === "handedIn" ? "waiting.toCheck" : "waiting.toHandOver", { count }),
          detail: intake.title,
          href:
            state === "accepted"
              ? `/suggestions/hand-over?intake=${intake.id}`
              : `/suggestions?intake=${intake.id}&state=${state}`,
        }
      }),
  )
  const motions = await readItems(db(), { ...where, kind: "motion" })
  const counts = await motionCounts(db(), motions, now)
  const short = motions.flatMap(({ id, text, intake }): WaitingItem[] => {
    const count = counts.get(id)
    if (!count || !fallsShort(count)) return []
    const sentence = t("waiting.short", { title: text.title })
    const detail = countWords(count, { t, locale })
    const due = count.isFinal ? now : intake.motionDeadline
    return [{ ...common, code: "motion_short", id, due, sentence, detail, href: `/suggestions/items/${id}` }]
  })
  return [...short, ...piles]
}
