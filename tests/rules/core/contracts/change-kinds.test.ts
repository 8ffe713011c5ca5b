import { expect, test } from "vitest"
import type { Absence, Change, EventState } from "@/lib/core/contracts/change"
import { kindsOf } from "@/lib/core/contracts/change-kinds"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { cleanEvent } from "@/tests/rules/workflows/readiness/clean-event"

const { participants, meetings } = cleanEvent().plan
const before: EventState = { participants, meetings, presence: new Map() }
const [person, ...otherPeople] = participants
const [meeting, ...otherMeetings] = meetings
const newcomer = { ...person, id: "newcomer" }
const withPerson = (own: Partial<Participant>) => ({ participants: [{ ...person, ...own }, ...otherPeople] })
const withMeeting = (own: Partial<MeetingPlan>) => ({ meetings: [{ ...meeting, ...own }, ...otherMeetings] })
const away = (substitute: Participant | null): Absence => ({
  person,
  substitute,
  scope: WHOLE_EVENT,
  covers: () => true,
  others: () => [],
})
const later = { from: meeting.from + 30, to: meeting.to + 30 }

test.each<[string, Change["what"], Partial<EventState>, Absence?]>([
  ["absent", "leave", {}, away(null)],
  ["replaced", "substitute", { participants: [...participants, newcomer] }, away(newcomer)],
  ["added", "joins", { participants: [...participants, newcomer] }],
  ["removed", "leave", { participants: otherPeople }],
  ["regrouped", "delegation", withPerson({ groupId: "another" })],
  ["", "delegation", withPerson({})],
  ["renamed", "details", withPerson({ post: "副县长" })],
  ["reranked", "rank", {}],
  ["moved", "time", withMeeting(later)],
  ["lengthened", "time", withMeeting({ to: later.to })],
  ["moved relocated", "time", withMeeting({ ...later, roomId: "another" })],
  ["cancelled", "time", withMeeting({ cancelled: true })],
  ["cancelled", "time", { meetings: otherMeetings }],
  ["agendaChanged", "time", withMeeting({ agenda: [{ title: "补选", minutes: 5, speaker: "" }] })],
  ["roomLost relocated", "hall", withMeeting({ roomId: "another" })],
  ["seatLost", "seat", {}],
])("the kinds “%s” are found in a change of %s", (kinds, what, after, absence = null) => {
  expect([...kindsOf({ what, absence, before, after: { ...before, ...after } })].join(" ")).toBe(kinds)
})
