import { toMinutes } from "@/lib/kernel/interval"
import { db, type Tx } from "@/lib/platform/db"
import { type BoundByMeeting, type Dependents, NOTHING } from "../rules/move-impact"

/** The number of the latest published version and the meetings in it; null before the first. */
type PublishedMeetings = { number: number; meetingIds: ReadonlySet<string> } | null

/** Callers check permissions. Reads only the ids, because a snapshot can be a megabyte. */
async function publishedMeetings(eventId: string, tx: Tx = db()): Promise<PublishedMeetings> {
  const [row] = await tx.$queryRaw<{ number: number; ids: string[] | null }[]>`
    SELECT v.number, ARRAY(SELECT m->>'id' FROM jsonb_array_elements(v.snapshot->'meetings') m) AS ids
    FROM "PlanVersion" v
    WHERE v."eventId" = ${eventId} AND v.status = 'PUBLISHED' AND v.number IS NOT NULL
    ORDER BY v.number DESC LIMIT 1`
  return row ? { number: row.number, meetingIds: new Set(row.ids ?? []) } : null
}

/** The unfinished tasks of an event's meetings (soonest first), with the owners of relative deadlines. Callers check permissions. */
const openTasksOfMeetings = (eventId: string, tx: Tx) => tx.$queryRaw<
  { meetingId: string; title: string; stage: string; owner: string | null }[]
>`
  SELECT "meetingId", title, stage, (SELECT person.name FROM "Participation" place JOIN "Person" person ON person.id = place."personId"
    WHERE place.id = task."ownerId" AND num_nonnulls(task."leadDays", task."leadMinutes") > 0) AS owner
  FROM "Task" task WHERE "eventId" = ${eventId} AND "meetingId" IS NOT NULL AND status <> 'DONE' ORDER BY "dueAt", id`

/**
 * What depends on each meeting of an event: seats, open tasks, notices, prints, the published version, the approval of
 * its room. Seven small reads for any number of meetings. Callers check permissions.
 */
export async function dependentsOf(
  eventId: string,
  tx: Tx = db(),
): Promise<{ bound: BoundByMeeting; publishedVersion: number | null }> {
  const ofMeetings = { eventId, meetingId: { not: null } }
  const [published, plans, tasks, notices, prints, confirmations] = await Promise.all([
    publishedMeetings(eventId, tx),
    tx.seatingPlan.findMany({ where: { eventId }, select: { id: true, meetingId: true } }),
    openTasksOfMeetings(eventId, tx),
    tx.notice.groupBy({ by: ["meetingId"], where: ofMeetings, _count: true }),
    tx.printRecord.groupBy({ by: ["meetingId"], where: ofMeetings, _count: true }),
    tx.roomConfirmation.findMany({ where: { meeting: { eventId }, status: { in: ["REQUESTED", "CONFIRMED"] } } }),
  ])
  const seated = await tx.seatAssignment.groupBy({
    by: ["planId"],
    where: { planId: { in: plans.map(({ id }) => id) } },
    _count: true,
  })
  const seatsOf = new Map(seated.map(({ planId, _count }) => [planId, _count]))

  const bound: Record<string, Dependents> = {}
  const put = (meetingId: string | null, change: (dependents: Dependents) => Partial<Dependents>): void => {
    if (meetingId === null) return
    const known = bound[meetingId] ?? NOTHING
    bound[meetingId] = { ...known, ...change(known) }
  }
  for (const id of published?.meetingIds ?? []) put(id, () => ({ published: true }))
  for (const { id, meetingId } of plans) put(meetingId, () => ({ seats: seatsOf.get(id) ?? 0 }))
  for (const { meetingId, title, stage, owner } of tasks) {
    const key = stage === "after" ? "ownersAfter" : "owners"
    put(meetingId, (known) => ({
      tasks: [...known.tasks, title],
      [key]: owner ? [...new Set(known[key]).add(owner)] : known[key],
    }))
  }
  for (const { meetingId, _count } of notices) put(meetingId, () => ({ notices: _count }))
  for (const { meetingId, _count } of prints) put(meetingId, () => ({ prints: _count }))
  for (const { meetingId, roomId, startsAt, endsAt } of confirmations)
    put(meetingId, () => ({ confirmed: { roomId, from: toMinutes(startsAt), to: toMinutes(endsAt) } }))
  return { bound, publishedVersion: published?.number ?? null }
}
