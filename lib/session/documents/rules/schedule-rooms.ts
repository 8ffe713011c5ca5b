import { type GroupSlot, groupRoomTables } from "@/lib/core/meetings/rules/group-slots"
import { shortDay, spanLabel } from "@/lib/kernel/zoned"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { ScheduleDocument } from "../schema"
import { type Paper, placeWords } from "./paper"

/** The day, time and title of a slot, as the caption of its table of rooms. */
export function slotCaption({ plan, locale }: Paper, { title, members }: GroupSlot<SnapshotMeeting>): string {
  const from = new Date(members[0]?.meeting.startsAt ?? 0)
  const to = new Date(members[0]?.meeting.endsAt ?? 0)
  return `${shortDay(from, plan.event.zone, locale)} ${spanLabel(from, to, plan.event.zone, locale)} ${title}`
}

/** The tables of rooms below the schedule. */
export const roomTables = (paper: Paper, slots: readonly GroupSlot<SnapshotMeeting>[]): ScheduleDocument["rooms"] =>
  groupRoomTables(slots).map((table) => ({
    titles: table.slots.map((slot) => slotCaption(paper, slot)),
    rows: table.rows.map(({ group, roomId }) => ({ who: group, place: placeWords(paper, roomId) })),
  }))
