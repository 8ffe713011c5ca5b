import { isUuid, type Outgoing, type OutgoingMeeting } from "@/lib/core/meetings/rules/exchange/write/outgoing"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { inTimeOrder } from "@/lib/core/meetings/rules/tree"
import { type KindLabels, usualWord } from "@/lib/core/meetings/schema/kinds"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { toMinutes } from "@/lib/kernel/interval"
import type { PlanSnapshot, SnapshotMeeting } from "../schema"
import { sessionDetails } from "./session-details"

const minutes = (iso: string | null): number | null => (iso === null ? null : toMinutes(new Date(iso)))

/**
 * Converts a frozen plan for export, in the order of time. `uuidOnly`: all ids are UUIDs, as programmes require; otherwise meetings keep the
 * id they were imported with. Contains only the names of chairs and speakers, no other personal data.
 */
export function outgoingOf(
  plan: PlanSnapshot,
  version: string,
  { uuidOnly, kinds = {} }: { uuidOnly: boolean; kinds?: KindLabels },
): Outgoing {
  const rooms = new Map(plan.rooms.map((room) => [room.id, roomTitle(room)]))
  const names = new Map(plan.people.map(({ id, name }) => [id, name]))
  const codes = new Map(plan.meetings.map(({ id, code }) => [id, code]))
  const details = sessionDetails(plan)
  const speakersOf = ({ chair, speak }: SnapshotMeeting): OutgoingMeeting["speakers"] =>
    [...new Set([...chair, ...speak])].flatMap((id) => {
      const name = names.get(id)
      return name === undefined ? [] : [{ id, name }]
    })
  const meetings = inTimeOrder(plan.meetings, ({ startsAt }) => minutes(startsAt)).map(
    ({ meeting }): OutgoingMeeting => {
      const { code, title, kind, scopeText, chairText, note, dress, cancelled, externalId = "" } = meeting
      const [room = "", ...otherRooms] = roomIdsOf(meeting).map((id) => rooms.get(id) ?? "")
      return {
        id: externalId !== "" && (!uuidOnly || isUuid(externalId)) ? externalId : meeting.id,
        code,
        title,
        kind: kinds[kind] ?? usualWord(kind),
        scopeText,
        chairText,
        note,
        dress,
        cancelled,
        parentCode: meeting.parentId === null ? "" : (codes.get(meeting.parentId) ?? ""),
        from: minutes(meeting.startsAt),
        to: minutes(meeting.endsAt),
        room,
        otherRooms,
        track: meeting.track ?? "",
        description: meeting.description ?? "",
        billed: details.get(meeting.id)?.people ?? [],
        speakers: speakersOf(meeting),
      }
    },
  )
  const { title, zone, startsOn, endsOn } = plan.event
  return { title, zone, startsOn, endsOn, version, meetings }
}
