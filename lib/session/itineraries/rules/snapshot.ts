import { eventTraits, hasGuestList } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { callsIn } from "@/lib/core/meetings/rules/item-calls"
import { isOpenSession } from "@/lib/core/meetings/rules/open-session"
import { isOnlineOnly, onSiteOf } from "@/lib/core/meetings/rules/remote"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { indexRoster, type RosterIndex } from "@/lib/core/meetings/rules/roster-index"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { hasChosenRole } from "@/lib/core/people/rules/heads"
import { openPart } from "@/lib/core/people/rules/open-part"
import type { Participant } from "@/lib/core/people/schema"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import { frozenLists } from "@/lib/core/presence/rules/meeting-lists"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { withoutPicture } from "@/lib/core/venues/rules/picture"
import { seatName } from "@/lib/core/venues/rules/seat-name"
import type { HallDescription } from "@/lib/core/venues/schema"
import type { SeatName } from "@/lib/core/venues/schema/seat-name"
import { fromMinutes } from "@/lib/kernel/interval"
import { filledJoinDetails } from "@/lib/kernel/joining/details"
import { oncePer } from "@/lib/kernel/recent"
import type { PlanSnapshot, SnapshotMeeting } from "../schema"
import { liveLists } from "./live-lists"
import { withReporters } from "./speeches"

export type DraftRows = {
  event: EventHead
  groups: PlanSnapshot["groups"]
  people: readonly Participant[]
  rooms: PlanSnapshot["rooms"]
  halls: PlanSnapshot["halls"]
  meetings: readonly MeetingPlan[]
  presence: Presence
  plans: readonly {
    meetingId: string
    hallId: string
    layout?: HallDescription
    taken: readonly { seatId: string; participationId: string }[]
    /** Seats kept for companions. */
    companions: readonly string[]
  }[]
}

/**
 * Builds the frozen plan from the draft: scopes are resolved to people, seats have their printed labels. Leaves out
 * needs (wheelchair, companions …), because many people read a published plan, and seats that no longer exist in the
 * hall.
 */
export function buildSnapshot(rows: DraftRows): PlanSnapshot {
  const { id, title, shortTitle, startsOn, endsOn, zone, settings } = rows.event
  const usedRooms = new Set(rows.meetings.flatMap(roomIdsOf))
  const charts = onSiteCharts(rows)
  const usedHalls = new Set(charts.map((plan) => plan.hallId))
  const halls = rows.halls.filter((hall) => usedHalls.has(hall.id))
  const listed = new Set(rows.people.map((person) => person.id))
  const roster = indexRoster(rows.people)
  const plan: PlanSnapshot = {
    format: 2,
    event: { id, title, shortTitle, startsOn, endsOn, zone, settings },
    groups: rows.groups,
    people: rows.people.map(openPart).map(withChosenRole),
    rooms: rows.rooms.filter((room) => usedRooms.has(room.id)),
    halls,
    meetings: rows.meetings.map((meeting) => ({
      ...frozen(meeting, roster, rows.presence),
      ...(isOpenSession(meeting, eventTraits(rows.event)) && { open: true }),
      ...(hasGuestList(rows.event) && liveLists(meeting, roster, rows.presence)),
    })),
    seating: seatingOf(charts, halls, listed),
  }
  return withReporters(plan, rows.meetings)
}

/** The charts without anybody who joins by link. The draft may still seat them. */
function onSiteCharts({ plans, meetings, people }: DraftRows): DraftRows["plans"] {
  return plans.flatMap((chart) => {
    const meeting = meetings.find(({ id }) => id === chart.meetingId)
    if (!meeting) return chart
    if (isOnlineOnly(meeting)) return []
    const seatedIds = chart.taken.map(({ participationId }) => participationId)
    const onSite = new Set(onSiteOf(meeting, people, seatedIds))
    return { ...chart, taken: chart.taken.filter(({ participationId }) => onSite.has(participationId)) }
  })
}

/** A published plan has a person's role only where it cannot be derived from their duty. */
function withChosenRole({
  optionIds: _options,
  guestOfId: _host,
  partnerId: _partner,
  tableName: _table,
  ...person
}: Participant): Participant {
  const { groupRole: _, ...others } = person
  return hasChosenRole(person) ? person : others
}

function frozen(meeting: MeetingPlan, roster: RosterIndex, presence: Presence): SnapshotMeeting {
  const { id, parentId, code, title, kind, roomId, scopeText, chairText, note, dress, cancelled, agenda } = meeting
  const lists = frozenLists(meeting, roster, presence)
  const moderate = meeting.scopes.flatMap((item) => (item.moderator && item.participationId) || [])
  const calls = [...callsIn(meeting.scopes)].flatMap(([calledId, call]) => {
    const substituteId = lists.away?.find(({ participationId }) => participationId === calledId)?.substituteId
    const isGuest = substituteId && !resolveScope(meeting.scopes, roster).has(substituteId)
    return (isGuest ? [calledId, substituteId] : [calledId]).map((participationId) => ({ participationId, ...call }))
  })
  return {
    id,
    parentId,
    code,
    title,
    kind,
    startsAt: meeting.from === null ? null : fromMinutes(meeting.from).toISOString(),
    endsAt: meeting.to === null ? null : fromMinutes(meeting.to).toISOString(),
    roomId,
    scopeText,
    chairText,
    note,
    dress,
    cancelled,
    // As it is frozen, or the draft would always differ from what was sent.
    agenda: agenda.map(({ title, minutes, speaker }) => ({ title, minutes, speaker })),
    ...(meeting.externalId ? { externalId: meeting.externalId } : {}),
    ...(meeting.description ? { description: meeting.description } : {}),
    ...filledJoinDetails(meeting),
    ...(meeting.track ? { track: meeting.track } : {}),
    ...(meeting.otherRoomIds?.length ? { otherRoomIds: meeting.otherRoomIds } : {}),
    ...lists,
    ...(moderate.length > 0 && { moderate }),
    ...(calls.length > 0 && { calls }),
  }
}

function seatingOf(
  plans: DraftRows["plans"],
  halls: PlanSnapshot["halls"],
  listed: ReadonlySet<string>,
): PlanSnapshot["seating"] {
  return plans.map(({ meetingId, hallId, layout, taken, companions }) => {
    const description = layout ?? halls.find(({ id }) => id === hallId)?.description
    const names = description && seatNames(description)
    return {
      meetingId,
      hallId,
      ...(layout && { layout: withoutPicture(layout) }),
      // Where a companion sits is seen by everybody in the hall; who needs one is not said.
      ...(companions.length > 0 ? { companions } : {}),
      seats: taken.flatMap(({ seatId, participationId }) => {
        const name = names?.get(seatId)
        return name && listed.has(participationId) ? [{ seatId, ...name, participationId }] : []
      }),
    }
  })
}

const seatNames = oncePer(
  (description: HallDescription): ReadonlyMap<string, SeatName> =>
    new Map(hallGeometry(description).seats.map((seat) => [seat.id, seatName(seat)])),
)
