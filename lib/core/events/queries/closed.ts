import { dayOf } from "@/lib/kernel/zoned"
import { db, PREPARED, type Tx } from "@/lib/platform/db"

/** The closed meetings of an event. `isAdjourned`: it has no other meeting that takes place at a time. */
export type Closed = { readonly closedIds: readonly string[]; readonly isAdjourned: boolean }

/** What is closed in each of these events, in one query. Callers check permissions. */
export async function closedIn(eventIds: readonly string[], tx: Tx = db()): Promise<(eventId: string) => Closed> {
  const rows = await tx.$queryRaw<(Closed & { eventId: string })[]>`
    ${PREPARED} SELECT "eventId", "closedIds", NOT EXISTS (
      SELECT 1 FROM "Meeting" WHERE "eventId" = closed."eventId" AND "cancelledAt" IS NULL AND "startsAt" IS NOT NULL
        AND id <> ALL("closedIds")) AS "isAdjourned"
    FROM (SELECT "eventId", array_agg("meetingId") AS "closedIds" FROM "MeetingState"
      WHERE "eventId" = ANY(${[...eventIds]}) AND phase = 'closed' GROUP BY 1) closed`
  return (eventId) => rows.find((row) => row.eventId === eventId) ?? { closedIds: [], isAdjourned: false }
}

/** `closedIn` for one event. */
export const closedOf = async (eventId: string, tx: Tx = db()): Promise<Closed> =>
  (await closedIn([eventId], tx))(eventId)

/** Whether it is too late to say that one comes to the event, or to this meeting of it. Callers check permissions. */
export async function isPastReplies(
  eventId: string,
  meetingId: string | null,
  now: Date,
  tx: Tx = db(),
): Promise<boolean> {
  const { closedIds, isAdjourned } = await closedOf(eventId, tx)
  if (isAdjourned || closedIds.includes(meetingId ?? "")) return true
  const event = await tx.event.findUnique({ where: { id: eventId }, select: { kind: true, endsOn: true, zone: true } })
  return event !== null && event.kind !== "office" && event.endsOn < dayOf(now, event.zone)
}

type PublishedFor = { readonly meetingId: string; readonly participationId: string }

/** Which of these people the published plan has at which closed meeting. Callers check permissions. */
export async function publishedWith(tx: Tx, eventId: string, people: readonly string[]): Promise<PublishedFor[]> {
  const closedIds = people.length > 0 ? (await closedOf(eventId, tx)).closedIds : []
  if (closedIds.length === 0) return []
  return tx.$queryRaw`
    SELECT line.id AS "meetingId", person.id AS "participationId" FROM (
      SELECT snapshot FROM "PlanVersion" WHERE "eventId" = ${eventId} AND status = 'PUBLISHED' ORDER BY number DESC LIMIT 1) latest,
      jsonb_to_recordset(snapshot->'meetings') AS line (id text, attend jsonb, chair jsonb, speak jsonb, serve jsonb),
      jsonb_array_elements_text(line.attend || line.chair || line.speak || line.serve) AS person (id)
    WHERE line.id = ANY(${[...closedIds]}::text[]) AND person.id = ANY(${[...people]}::text[])`
}

/** Callers check permissions. */
export const isArchived = async (eventId: string, tx: Tx): Promise<boolean> =>
  (await tx.event.count({ where: { id: eventId, archivedAt: { not: null } } })) > 0

/** Whether the event carries a small meeting that has been called off. Callers check permissions. */
export const isCalledOff = async (eventId: string, tx: Tx = db()): Promise<boolean> =>
  (await tx.meeting.count({ where: { eventId, event: { kind: "meeting" }, cancelledAt: { not: null } } })) > 0
