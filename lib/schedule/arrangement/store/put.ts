import { isSamePlace } from "@/lib/core/meetings/rules/steps"
import type { MeetingRefusal } from "@/lib/core/meetings/schema"
import type { OpenedMeetings } from "@/lib/core/meetings/store/open"
import { checkStandings, type Standing, writeMoved } from "@/lib/core/meetings/store/write-moved"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"

/**
 * Moves meetings to their new places, leaving out those that are there already. Returns the old places with the new
 * revisions, for undoing the change.
 */
export async function putAll(
  tx: Tx,
  actor: Actor,
  opened: OpenedMeetings,
  asked: readonly Standing[],
  contested = false,
): Promise<Outcome<Standing[], MeetingRefusal>> {
  const checked = await checkStandings(opened, asked)
  if (!checked.ok) return checked
  const moved = checked.value.filter((meeting) => {
    const now = opened.find(meeting.id)
    return now !== undefined && !isSamePlace(now, meeting)
  })
  const places = moved.flatMap(({ id }): Standing[] => {
    const old = opened.find(id)
    if (!old) return []
    return [{ meetingId: id, revision: old.revision + 1, roomId: old.roomId, from: old.from, to: old.to }]
  })
  const written = await writeMoved(tx, actor, opened, moved, contested)
  if (contested) opened.allowConflicts()
  return written.ok ? accept(places) : written
}
