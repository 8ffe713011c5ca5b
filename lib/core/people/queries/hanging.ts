import { publishedWith } from "@/lib/core/events/queries/closed"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import type { RosterPerson, RosterRow } from "../schema"
import { placesWithPast } from "./listing"

type Counts = { id: string; seats: number; tasks: number; scopes: number; receipts: number; links: number }

/** Those of these people who must stay on the list, because a register or a closed meeting would lose them. */
export async function findUnremovable(tx: Tx, eventId: string, ids: readonly string[]): Promise<Set<string>> {
  if (ids.length === 0) return new Set()
  const registers = await tx.register.findMany({ where: { eventId }, select: { memberIds: true } })
  const staying = new Set([
    ...registers.flatMap(({ memberIds }) => memberIds),
    ...(await publishedWith(tx, eventId, ids)).map(({ participationId }) => participationId),
  ])
  if (staying.size > 0) for (const { id } of await placesWithPast(tx, eventId, ids, clock.now())) staying.delete(id)
  return new Set(ids.filter((id) => staying.has(id)))
}

/** These people of one event, each with what depends on them there (seats, tasks …). Callers check permissions. */
export async function withHanging(eventId: string, people: readonly RosterPerson[]): Promise<RosterRow[]> {
  const ids = people.map(({ id }) => id)
  // Reads seats and helpers through the event's own plans and tasks, which have an index for it.
  const rows = await db().$queryRaw<Counts[]>`
    SELECT p.id,
      (SELECT count(*)::int FROM "SeatingPlan" plan JOIN "SeatAssignment" seat ON seat."planId" = plan.id
        WHERE plan."eventId" = ${eventId} AND seat."participationId" = p.id) AS seats,
      (SELECT count(*)::int FROM "Task" task WHERE task."ownerId" = p.id)
        + (SELECT count(*)::int FROM "Task" task JOIN "TaskHelper" helper ON helper."taskId" = task.id
          WHERE task."eventId" = ${eventId} AND helper."participationId" = p.id)
        + (SELECT count(*)::int FROM "ShiftHolder" holder WHERE holder."participationId" = p.id) AS tasks,
      (SELECT count(*)::int FROM "MeetingScope" scope WHERE scope."participationId" = p.id) AS scopes,
      (SELECT count(*)::int FROM "NoticeRecipient" receipt WHERE receipt."participationId" = p.id) AS receipts,
      (SELECT count(*)::int FROM "PersonalLink" link WHERE link."participationId" = p.id) AS links
    FROM unnest(${ids}::text[]) AS p(id)`
  const counts = new Map(rows.map((row) => [row.id, row]))
  const staying = await findUnremovable(db(), eventId, ids)
  return people.map((person) => {
    const { seats = 0, tasks = 0, scopes = 0, receipts = 0, links = 0 } = counts.get(person.id) ?? {}
    return { ...person, hanging: [seats, tasks, scopes, receipts, links], mustStay: staying.has(person.id) }
  })
}
