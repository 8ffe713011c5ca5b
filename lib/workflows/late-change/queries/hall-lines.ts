import type { AnswerLine } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { plainHall } from "@/lib/core/venues/queries/halls"
import { isRoundHall } from "@/lib/core/venues/rules/round-hall"
import { usualHall } from "@/lib/core/venues/rules/usual-hall"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { Tx } from "@/lib/platform/db"
import { situationsIn } from "@/lib/seating/queries/situation"
import { layoutInOtherRoom, planInOtherHall, takesLayoutAlong } from "@/lib/seating/rules/other-hall"
import { seatHall } from "@/lib/seating/rules/seat-hall"
import { arrangedSeats } from "@/lib/seating/rules/shared-hall"
import { engineInput } from "@/lib/seating/rules/situation"
import { topTableSeats } from "@/lib/seating/rules/top-table"
import type { Before } from "../rules/before"
import { touchedOf } from "../rules/touched"
import type { HallLine } from "../schema/lines"

const say = wordsOf("lateChange")

function countAtTop(seats: readonly { seatId: string }[], geometry: Parameters<typeof topTableSeats>[0]): number {
  const top = topTableSeats(geometry)
  return seats.filter(({ seatId }) => top.has(seatId)).length
}

/** The hall that a room without one is offered, and the line that says so. Null: declined, or the room has no layout. */
function offeredHall({ id, title }: MeetingPlan, room: RoomDto, wanted: (key: string) => boolean) {
  const key = `seats ${id}`
  const [usual] = room.layouts
  const named = { title, room: room.name }
  const line: AnswerLine = usual
    ? { key, tone: "warning", ticked: wanted(key), words: say((t) => t("place.draw", { ...named, ...usual })) }
    : { key, tone: "warning", words: say((t) => t("place.undrawn", named)) }
  const description = usual && line.ticked ? usualHall(room.name, "", usual) : null
  return { line, hall: description && { description, roomName: room.name } }
}

/**
 * The seats of meetings that go to another hall. Where every seat in use exists there too, people keep theirs; otherwise
 * everybody is seated again by the same settings. `undrawn`: a line for each that goes to a room without a hall, from
 * rows to round tables, or to a smaller rostrum.
 */
export async function hallLines(
  { event, participants, presence, meetings }: Before,
  moved: readonly MeetingPlan[],
  { rooms, wanted }: { rooms: readonly RoomDto[]; wanted: (key: string) => boolean },
  tx: Tx,
): Promise<{ halls: HallLine[]; undrawn: AnswerLine[] }> {
  const situations = await situationsIn({ eventId: event.id, meetings: moved, participants, presence }, null, tx)
  const lines: HallLine[] = []
  const undrawn: AnswerLine[] = []
  for (const situation of situations) {
    const { meeting, hall, plan, roomHallId } = situation
    const keepsRoom = meetings.some(({ id, roomId }) => id === meeting.id && roomId === meeting.roomId)
    if (!hall || !plan || keepsRoom || plan.hallId === roomHallId) continue
    const about = { ...touchedOf(meeting), planId: plan.id }
    const room = rooms.find(({ id }) => id === meeting.roomId)
    if (!room || (roomHallId === null && plan.seats.length === 0)) continue
    // A session that brings its tables needs no offer of seats.
    const bringsTables = takesLayoutAlong(plan.layout) && room.layouts.length > 0
    const offered = roomHallId === null ? offeredHall(meeting, room, bringsTables ? () => true : wanted) : null
    if (offered && !bringsTables) undrawn.push(offered.line)
    const target = roomHallId === null ? offered?.hall : await plainHall(roomHallId, tx)
    if (!target) {
      lines.push({ ...about, hall: "", anew: false, seated: 0, unseated: plan.seats.length })
      continue
    }
    const { geometry } = layoutInOtherRoom(plan.layout, target.description)
    if (isRoundHall(geometry) && !isRoundHall(hall.geometry)) {
      const words = say((t) => t("place.roundTables", { title: meeting.title, room: room.name }))
      undrawn.push({ key: `tables ${meeting.id}`, tone: "warning", words })
    }
    const { seats, holds, lost } = planInOtherHall(plan.seats, plan.holds, hall.geometry, geometry)
    if (lost.length === 0) {
      lines.push({ ...about, hall: target.roomName, anew: false, seated: seats.length, unseated: 0 })
      continue
    }
    const there = { ...plan, seats, holds, reserves: [], closed: [], away: [], hallFrom: null }
    const input = engineInput({ ...situation, plan: there }, geometry, event.settings, plan.settings)
    const result = seatHall(input)
    const count = countAtTop(plan.seats, hall.geometry) - countAtTop(arrangedSeats(there, input, result).all, geometry)
    if (count > 0 && !isSmallMeeting(event)) {
      const words = say((t) => t("place.smallerRostrum", { title: meeting.title, room: room.name, count }))
      undrawn.push({ key: `rostrum ${meeting.id}`, tone: "warning", words })
    }
    const seated = situation.attendIds.length - result.unseated.length
    lines.push({ ...about, hall: target.roomName, anew: true, seated, unseated: result.unseated.length })
  }
  return { halls: lines, undrawn }
}
