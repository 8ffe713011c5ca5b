import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { withdrawAbout } from "@/lib/core/notices/store/withdraw"
import { readItems } from "@/lib/deputies/suggestions/queries/items"
import { aboutState, tellSigners } from "@/lib/deputies/suggestions/store/tell"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { wordsFor } from "@/lib/platform/messages"
import { handlingsWhere } from "../queries/handlings"
import { isLateOpinion } from "../rules/state"
import { itemText } from "../rules/words"
import type { OpenHandling } from "./open"

type News = "replied" | "repliedAgain" | "corrected" | "removed" | "reported" | "hard" | "moved" | "key"

/** News of one sort about a part replaces the earlier. */
const aboutOf = ({ handling }: OpenHandling, news: News): string =>
  `${news === "repliedAgain" || news === "corrected" || news === "removed" ? "replied" : news} ${handling.id}`

/** What a new state of a part outdates: the hand-over, and the steps that have led to it. */
async function outdatedBy(open: OpenHandling, news: News): Promise<string[]> {
  if (news === "key" || news === "removed") return []
  const { item } = open.handling
  if (news === "hard") return [aboutState(item)]
  if (news === "reported") return [aboutOf(open, "replied")]
  const ended = await open.tx.suggestionAssignment.findMany({ where: { suggestionId: item.id, endedOn: { not: "" } } })
  return [aboutState(item), aboutOf(open, "hard"), ...ended.map(({ id }) => `moved ${id}`)]
}

/** The first signer who has rated is not asked to any more. */
export async function noteRated(open: OpenHandling, news: "replied" | "reported"): Promise<void> {
  const personId = open.handling.item.signers[0]?.personId
  await withdrawAbout(open.tx, personId ? [{ about: aboutOf(open, news), personId }] : [])
}

/** Puts one sentence about a part into the outbox: for every signer, unless `to` names others. `unit` is the one that it names. */
export async function tellAbout(
  open: OpenHandling,
  news: News,
  {
    to = open.handling.item.signers,
    unit = open.handling.unitName,
  }: { to?: readonly { personId: string | null }[]; unit?: string } = {},
): Promise<void> {
  const { item, dueOn } = open.handling
  await withdrawAbout(
    open.tx,
    (await outdatedBy(open, news)).map((about) => ({ about })),
  )
  for (const whole of await readItems(open.tx, { id: item.id }))
    await tellSigners(
      open,
      whole,
      to,
      ({ locale }) =>
        wordsFor(locale, "replies")("mail", { news, unit, day: dueOn, name: item.signers[0]?.name ?? "" }),
      aboutOf(open, news),
    )
}

/** Tells the lead unit's liaison, in one message, of those new opinions in these parts that have come after its reply. */
export async function tellOfLateOpinions({ tx, now, handling }: OpenHandling, partIds: string[]): Promise<void> {
  const items = (await handlingsWhere(tx, { id: { in: partIds } })).filter(isLateOpinion).map(({ item }) => item)
  const leads = await tx.suggestionAssignment.findMany({
    where: { suggestionId: { in: items.map(({ id }) => id) }, part: "lead", endedOn: "" },
    select: { unit: { select: { liaisonId: true } } },
  })
  const personIds = leads.flatMap(({ unit }) => unit?.liaisonId ?? [])
  const words = (locale: Locale) => {
    const t = wordsFor(locale, "replies")
    const named = listed(
      items.map((item) => itemText(item, t)),
      locale,
    )
    return {
      title: t("link.handling"),
      body: "",
      lines: [t("lateOpinionMail", { unit: handling.unitName, items: named })],
    }
  }
  const topic = wordsFor(officeLocale(), "suggestions")("title")
  await tellPersons(tx, { noun: "suggestions", topic, personIds, words }, now)
}

/** A unit that has answered knows what it was asked, so nobody has to tell its liaison any more. */
export async function noteAnswered({ tx, handling: { unitId, followUpId } }: OpenHandling): Promise<void> {
  const unit = unitId ? await tx.unit.findUnique({ where: { id: unitId } }) : null
  if (!unit?.liaisonId || !followUpId) return
  await withdrawAbout(tx, [{ about: followUpId, personId: unit.liaisonId }])
}
