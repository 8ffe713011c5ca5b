import { eventFor } from "@/lib/core/events/queries/access"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"

/** Changes to the schedule made by somebody else. */
type ForeignWork = { name: string; meetings: { id: string; title: string }[] }

/** The revision of the draft, the newest change to its schedule, and what others changed since the given cursor. */
export type ScheduleRevision = {
  revision: number
  /** Pass it back as `since` to receive only newer changes. */
  cursor: string
  others: ForeignWork[]
}

const NEWEST = 50
/** Actions that change the schedule: of one meeting, an import, or an automatic arrangement. */
const OF_SCHEDULE = [
  { subjectKind: "meeting" },
  { action: { startsWith: "meetings." } },
  { action: { startsWith: "arrangement." } },
]

/**
 * For boards that poll every second or two: two small reads by index. `since`: the cursor of the page or of the
 * previous answer. Null when the actor may not see the event.
 */
export async function scheduleRevisionFor(
  actor: Actor,
  eventId: string,
  since: bigint,
): Promise<ScheduleRevision | null> {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const records = await db().auditEntry.findMany({
    where: { eventId, id: { gt: since }, OR: OF_SCHEDULE },
    orderBy: { id: "desc" },
    take: NEWEST,
    select: { id: true, actorId: true, actorName: true, subjectKind: true, subjectId: true, subjectTitle: true },
  })
  const others = new Map<string, ForeignWork>()
  for (const record of records) {
    if (record.actorId === actorId(actor)) continue
    const known = others.get(record.actorId) ?? { name: record.actorName, meetings: [] }
    others.set(record.actorId, known)
    const { subjectId: id, subjectTitle: title } = record
    if (record.subjectKind === "meeting" && !known.meetings.some((meeting) => meeting.id === id))
      known.meetings.push({ id, title })
  }
  return {
    revision: access.event.draftRevision,
    cursor: String(records[0]?.id ?? since),
    others: [...others.values()],
  }
}

/** The newest audit entry of the event, as a cursor. Read it before the plan, so that no change is missed. */
export async function scheduleCursor(eventId: string): Promise<string> {
  const newest = await db().auditEntry.findFirst({ where: { eventId }, orderBy: { id: "desc" }, select: { id: true } })
  return String(newest?.id ?? 0)
}
