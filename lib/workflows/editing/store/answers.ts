import type { Reporting } from "@/lib/core/contracts/change"
import { confirmDecline, tellAboutPlaces } from "@/lib/core/guest-list/store/tell"
import { groupedBy } from "@/lib/kernel/grouped"
import { seatsByGivenRank } from "@/lib/seating/rules/top-table"
import { fillInSeatsOf } from "@/lib/seating/store/seat-everybody"
import { reviseOwnEntries } from "@/lib/session/itineraries/store/revised-entries"
import { writingIn } from "@/lib/workflows/late-change/store/announce"
import { attempt } from "@/lib/workflows/publishing/store/carry-out"
import { type Returns, tellMissedJoining } from "@/lib/workflows/publishing/store/missed-joining"
import type { Answered } from "../rules/answers"

/** Changed choices and days reach people's own schedules at once. Seats follow in the draft, and are announced with the next version. */
export async function followAnswers(
  reporting: Reporting,
  { participationIds, optionIds, turnedIds, queuedIds, hasDays }: Answered,
): Promise<void> {
  const { tx } = reporting
  const events = await tx.participation.groupBy({
    by: ["eventId"],
    where: { id: { in: [...participationIds] } },
    orderBy: { eventId: "asc" },
  })
  for (const { eventId } of events) {
    const writing = await writingIn(reporting, eventId)
    if (!writing) continue
    await reviseOwnEntries(tx, eventId, participationIds)
    // Whoever has chosen for themselves has read that they wait.
    await tellAboutPlaces(writing, reporting.actor.kind === "user" ? [...turnedIds, ...queuedIds] : turnedIds)
    const meeting = hasDays ? {} : { scopes: { some: { optionId: { in: [...optionIds] } } } }
    const charts = seatsByGivenRank(writing.event.settings)
      ? await tx.seatingPlan.findMany({ where: { eventId, meeting }, select: { meetingId: true } })
      : []
    for (const { meetingId } of charts) await attempt(tx, () => fillInSeatsOf(writing, meetingId, participationIds))
  }
}

/** Tells people who come after all of each place that has gone to somebody else meanwhile, unless they have just answered themselves. */
export async function tellReturned(reporting: Reporting, participationIds: readonly string[]): Promise<void> {
  const { tx, actor } = reporting
  const ids = participationIds.filter((id) => actor.kind !== "delegate" || id !== actor.participationId)
  const waiting = await tx.$queryRaw<{ eventId: string; ids: string[] }[]>`
    SELECT q."eventId", array_agg(a.id) AS ids FROM "QuestionAnswer" a JOIN "Question" q ON q.id = a."questionId"
    WHERE a."participationId" = ANY(${ids}::text[]) AND a."isWaiting" GROUP BY 1 ORDER BY 1`
  for (const { eventId, ids: answerIds } of waiting) {
    const writing = await writingIn(reporting, eventId)
    if (writing) await tellAboutPlaces(writing, answerIds)
  }
}

/** Gives people who come after all the joining details that have changed during their leave. */
export async function catchUpReturned(reporting: Reporting, participationIds: readonly string[]): Promise<void> {
  const places = await reporting.tx.participation.findMany({
    where: { id: { in: [...participationIds] }, event: { versions: { some: { status: "PUBLISHED" } } } },
    select: { id: true, eventId: true },
    orderBy: { eventId: "asc" },
  })
  const returns: Returns[] = []
  for (const [eventId, own] of groupedBy(places, (place) => place.eventId)) {
    const writing = await writingIn(reporting, eventId)
    if (writing) returns.push({ writing, ids: own.map(({ id }) => id) })
  }
  await tellMissedJoining(returns)
}

/** An attendee who cancels on their own link gets that in writing. */
export async function confirmOwnLeave(reporting: Reporting, presenceIds: readonly string[]): Promise<void> {
  const { actor } = reporting
  if (actor.kind !== "delegate") return
  const writing = await writingIn(reporting, actor.eventId)
  if (writing) await confirmDecline(writing, actor.participationId, presenceIds)
}
