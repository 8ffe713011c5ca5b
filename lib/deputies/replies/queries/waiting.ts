import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { countPeriod } from "@/lib/core/office/rules/count-period"
import { atDesk, suggestionSettingsOf } from "@/lib/deputies/suggestions/queries/desk"
import { dayOf, instantOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { itemText } from "../rules/words"
import type { Handling } from "../schema/handling"
import { REPLYING } from "./access"
import { leftToCoSigners, leftWithoutLeader, OF_DEAD_SIGNER } from "./gone"

const ofItem = { select: { suggestion: { select: { intake: { select: { year: true } } } } } } as const

/** For each year, how many replies have waited for their rating longer than the office's period. */
async function unratedByYear(today: string): Promise<Map<number, number>> {
  const rows = await db().suggestionReply.findMany({
    where: {
      result: "",
      text: { not: "" },
      answeredOn: { lt: today },
      assignment: { ...REPLYING, suggestion: { NOT: OF_DEAD_SIGNER } },
    },
    select: { answeredOn: true, assignment: ofItem },
  })
  const years = new Map<number, number>()
  if (rows.length === 0) return years
  const { periods } = await suggestionSettingsOf()
  const { ownDays } = await officeSettingsOf()
  const days = [...new Set(rows.map(({ answeredOn }) => answeredOn))]
  const past = new Set(days.filter((day) => countPeriod(day, periods.rate, ownDays).due < today))
  for (const { assignment } of rows.filter(({ answeredOn }) => past.has(answeredOn))) {
    const { year } = assignment.suggestion.intake
    years.set(year, (years.get(year) ?? 0) + 1)
  }
  return years
}

/** How many open promises still belong to a year that is over, and in the fourth quarter how many have no report from it. */
async function openPromises(today: string): Promise<{ uncarried: number; unreported: number }> {
  const year = Number(today.slice(0, 4))
  const rows = await db().replyPromise.findMany({
    where: { reply: { assignment: REPLYING }, reports: { none: { isKept: true, result: { not: "dissatisfied" } } } },
    select: {
      carriedTo: true,
      reports: { select: { reportedOn: true } },
      reply: { select: { answeredOn: true, assignment: ofItem } },
    },
  })
  const quarter = `${year}-10-01`
  const silent = rows.filter(
    ({ reply, reports }) => reply.answeredOn < quarter && reports.every(({ reportedOn }) => reportedOn < quarter),
  )
  return {
    uncarried: rows.filter(({ carriedTo, reply }) => (carriedTo ?? reply.assignment.suggestion.intake.year) < year)
      .length,
    unreported: today < quarter ? 0 : silent.length,
  }
}

/**
 * For the desk: requests of units, ratings that do not come, promises to report or to carry, and items whose first signer or leader is
 * gone. What is overdue is follow-up's to say.
 */
export const waiting: Waiting = async ({ actor, now, zone, locale }) => {
  if (!(await atDesk(actor))) return []
  const today = dayOf(now, zone)
  const year = today.slice(0, 4)
  const t = wordsFor(locale, "replies")
  const [requests, unrated, promises, withoutSigner, withoutLeader] = await Promise.all([
    db().handlingRequest.findMany({
      where: { decision: "waiting", assignment: { endedOn: "" } },
      include: { assignment: { select: { unitName: true, suggestion: { select: { number: true, title: true } } } } },
    }),
    unratedByYear(today),
    openPromises(today),
    leftToCoSigners(db()),
    leftWithoutLeader(db(), now, zone),
  ])
  const common = {
    kind: t("waiting.kind"),
    button: t("waiting.open"),
    detail: "",
    due: null,
    marks: "suggestionHandling",
  }
  const ofGone = (code: string, key: "signerDead" | "leaderGone", { id, item }: Handling): WaitingItem => ({
    ...common,
    code,
    id,
    sentence: t(`waiting.${key}`, { item: itemText(item, t) }),
    href: `/suggestions/handling/${id}`,
  })
  const ofPromises = (["uncarried", "unreported"] as const).filter((what) => promises[what] > 0)
  return [
    ...requests.map(
      ({ id, kind, reason, askedOn, assignmentId, assignment }): WaitingItem => ({
        ...common,
        code: "handling_request",
        id,
        due: instantOf(askedOn, "23:59", zone),
        sentence: t("waiting.request", { kind, unit: assignment.unitName, item: itemText(assignment.suggestion, t) }),
        detail: reason,
        href: `/suggestions/handling/${assignmentId}`,
      }),
    ),
    ...[...unrated].map(
      ([ofYear, count]): WaitingItem => ({
        ...common,
        code: "replies_unrated",
        id: String(ofYear),
        sentence: t("waiting.unrated", { year: String(ofYear), count }),
        href: `/suggestions/handling?year=${ofYear}&view=toRate`,
      }),
    ),
    ...withoutSigner.map((handling) => ofGone("reply_signer_dead", "signerDead", handling)),
    ...withoutLeader.map((handling) => ofGone("key_leader_gone", "leaderGone", handling)),
    ...ofPromises.map(
      (what): WaitingItem => ({
        ...common,
        code: `promises_${what}`,
        id: year,
        sentence: t(`waiting.${what}`, { count: promises[what] }),
        href: `/suggestions/promises?year=${year}`,
        marks: "suggestionPromises",
      }),
    ),
  ]
}
