import { accept, refuse } from "@/lib/kernel/outcome"
import { beforeCommit, PREPARED, type Tx } from "@/lib/platform/db"
import { publishedWith } from "../queries/closed"

export type ClosedRefusal = { readonly code: "meeting_closed"; readonly title: string }

/** `facts`: a digest of all that stays. */
type ClosedMeeting = { readonly id: string; readonly title: string; readonly facts: string }

/** A delegation counts by its id, so that it can be renamed. The people of a small meeting are the list of its event. */
const closedMeetings = (tx: Tx, eventId: string): Promise<ClosedMeeting[]> => tx.$queryRaw`
  ${PREPARED} SELECT m.id, m.title, md5(json_build_array(
    m.title, m.kind, m."startsAt", m."endsAt", m."roomId", m."otherRoomIds", m."cancelledAt", m."chairText",
    ARRAY(SELECT DISTINCT concat_ws(' ', s.role, s.kind, s.optional, s."participationId", coalesce(g.id, s.ref))
      FROM "MeetingScope" s LEFT JOIN "Group" g ON s.kind = 'GROUP' AND g."eventId" = m."eventId" AND g.name = s.ref
      WHERE s."meetingId" = m.id ORDER BY 1),
    ARRAY(SELECT (a.title, a.minutes, a.speaker) FROM "AgendaItem" a WHERE a."meetingId" = m.id ORDER BY a.position),
    ARRAY(SELECT (p.id, p.category) FROM "Participation" p WHERE e.kind = 'meeting' AND p."eventId" = e.id
      AND p.category IN ('DEPUTY', 'OBSERVER', 'INVITED', 'SPEAKER') AND p."standsForId" IS NULL ORDER BY p.id))::text) AS facts
  FROM "MeetingState" state JOIN "Meeting" m ON m.id = state."meetingId" JOIN "Event" e ON e.id = m."eventId"
  WHERE state."eventId" = ${eventId} AND state.phase = 'closed' ORDER BY m."startsAt", m.id`

async function listedIds(tx: Tx, eventId: string): Promise<string[]> {
  const [row] = await tx.$queryRaw<{ ids: string[] }[]>`
    SELECT ARRAY(SELECT id FROM "Participation" WHERE "eventId" = ${eventId} AND NOT "tasksOnly") AS ids`
  return row?.ids ?? []
}

const watchedIn = new WeakMap<Tx, Set<string>>()

/**
 * The one guard of closed meetings, for a transaction that has just locked the event. Whichever store writes afterwards, the
 * transaction is refused with `meeting_closed` if it has changed the title, time, room, agenda or people of such a meeting, or has
 * taken somebody off the list for whom it was published.
 */
export async function keepClosed(tx: Tx, eventId: string): Promise<void> {
  const watched = watchedIn.get(tx) ?? new Set<string>()
  if (watched.has(eventId)) return
  watchedIn.set(tx, watched.add(eventId))
  const before = await closedMeetings(tx, eventId)
  if (before.length === 0) return
  const people = await listedIds(tx, eventId)
  beforeCommit(tx, async () => {
    const after = new Map((await closedMeetings(tx, eventId)).map(({ id, facts }) => [id, facts]))
    const staying = new Set(await listedIds(tx, eventId))
    const gone = people.filter((id) => !staying.has(id))
    const missed = (await publishedWith(tx, eventId, gone)).map(({ meetingId }) => meetingId)
    const changed = before.find(({ id, facts }) => after.get(id) !== facts || missed.includes(id))
    return changed ? refuse({ code: "meeting_closed", title: changed.title }) : accept(null)
  })
}
