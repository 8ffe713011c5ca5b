import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { mayRunEvent } from "@/lib/core/events/policy"
import { yuanText } from "@/lib/kernel/money"
import { dayOf } from "@/lib/kernel/zoned"
import { faresDifferText } from "@/lib/logistics/costs/rules/words"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayReadVisits } from "../policy"
import { owedFenOf } from "../rules/costs"
import { daysText } from "../rules/words"

type OpenVisit = {
  eventId: string
  state: string | null
  approverId: string | null
  askedByName: string | null
  opinion: string | null
  settled: boolean
  guestsFen: number
  collectedFen: number
  /** `fareDifference`, for all visits at once. */
  faresFen: number
}

/** For the approver, a visit to decide on. For those who handle it: one that came back, is over, has other fares than were settled, or leaves money to collect or to pay back. */
export const waiting: Waiting = async ({ actor, now, locale, events }) => {
  if (events.size === 0 || !mayReadVisits(actor)) return []
  const visits = await db().$queryRaw<OpenVisit[]>`
    SELECT visit."eventId", approval.state, approval."approverId", approval."askedByName", approval.opinion,
      settlement.id IS NOT NULL AS settled,
      coalesce((SELECT sum(fen) FROM "CostLine" WHERE "statementId" = settlement.id AND part = 'guests'), 0)::float8 AS "guestsFen",
      coalesce((SELECT sum(fen) FROM "CostLine" WHERE "statementId" = settlement.id AND part = 'collected'), 0)::float8 AS "collectedFen",
      (coalesce((SELECT -sum(fen) FROM "CarEntry" entry JOIN "Trip" trip ON trip.id = entry."tripId"
          WHERE entry."eventId" = visit."eventId" AND trip.state = 'DONE'), 0)
        - coalesce((SELECT sum(fen) FROM "CostLine" WHERE "statementId" = settlement.id AND (kind = 'trips' OR "ofTrips")), 0))::float8 AS "faresFen"
    FROM "Visit" visit LEFT JOIN "VisitApproval" approval USING ("eventId")
      LEFT JOIN "CostStatement" settlement ON settlement."eventId" = visit."eventId" AND settlement.stage = 'settlement'
    WHERE visit."cancelledAt" IS NULL AND visit."eventId" = ANY(${[...events.keys()]})`
  const t = wordsFor(locale, "visits")
  return visits.flatMap((visit): WaitingItem[] => {
    const event = events.get(visit.eventId)
    if (!event) return []
    const item = (
      code: "decide" | "returned" | "settle" | "correct" | "collect" | "refund",
      detail: string,
      due: Date | null,
    ): WaitingItem => ({
      code: `visit_to_${code}`,
      id: event.id,
      due,
      kind: t("toDo.kind"),
      sentence: t(`toDo.${code}`, { title: event.shortTitle }),
      detail,
      href: `/visits/${event.id}#${code === "decide" || code === "returned" ? "approval" : "costs"}`,
      button: t(`toDo.buttons.${code === "refund" ? "correct" : code}`),
      marks: "visits",
    })
    const days = daysText(event, locale)
    if (visit.state === "asked" && visit.approverId === actor.id)
      return [item("decide", t("toDo.askedBy", { name: visit.askedByName ?? "", days }), event.due)]
    if (!event.membership || !mayRunEvent(actor, event.membership) || visit.approverId === actor.id) return []
    if (visit.state === "returned") return [item("returned", visit.opinion ?? "", event.due)]
    if (!visit.settled) return dayOf(now, event.zone) > event.endsOn ? [item("settle", days, null)] : []
    if (visit.faresFen !== 0)
      return [item("correct", faresDifferText(visit.faresFen, wordsFor(locale, "costs"), locale), null)]
    const owed = owedFenOf([
      { part: "guests", fen: visit.guestsFen },
      { part: "collected", fen: visit.collectedFen },
    ])
    const amount = yuanText(Math.abs(owed), locale)
    if (owed < 0) return [item("refund", t("toDo.overpaid", { amount }), null)]
    return owed > 0 ? [item("collect", t("toDo.owed", { amount }), null)] : []
  })
}
