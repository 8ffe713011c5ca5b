import { expect, test } from "vitest"
import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { isOpenSession } from "@/lib/core/meetings/rules/open-session"
import { nextInvitation } from "@/lib/session/invitations/rules"
import { groupChoices } from "@/lib/session/itineraries/rules/choices"
import { diffItineraries } from "@/lib/session/itineraries/rules/diff"

const session = (title, from, to, more = {}) => ({
  ...{ meetingId: title, title, role: "ATTEND", venue: "", room: "", open: true },
  startsAt: `2027-03-27T${from}:00.000Z`,
  endsAt: `2027-03-27T${to}:00.000Z`,
  ...more,
})

test.each([
  ["ordinary", {}, true],
  ["ordinary", { scopes: [{ role: "CHAIR" }, { role: "SPEAK" }] }, true],
  ["ordinary", { scopes: [{ role: "ATTEND" }] }, false],
  ["ordinary", { scopeText: "Trustees" }, false],
  ["ordinary", { from: null }, false],
  ["congress", {}, false],
])("in an event of kind %s, a session with %j is open: %s", (kind, more, expected) => {
  expect(isOpenSession({ from: 1, scopeText: "", scopes: [], ...more }, ASSEMBLIES[kind])).toBe(expected)
})

test.each([
  ["10:00", "11:00", {}, ["AB"]],
  ["10:15", "11:30", {}, ["AB"]],
  ["11:00", "12:00", {}, ["A", "B"]],
  ["10:00", "17:00", {}, ["A", "B"]],
  ["10:00", "11:00", { cancelled: true }, ["A", "B"]],
  ["10:00", "11:00", { open: undefined }, ["A", "B"]],
])("beside A at 10:00-11:00, B at %s-%s with %j gives the groups %j", (from, to, more, expected) => {
  const groups = groupChoices([session("A", "10:00", "11:00"), session("B", from, to, more)])
  expect(groups.map((group) => group.map(({ title }) => title).join(""))).toEqual(expected)
})

test("being assigned to an open session, or released from it, is a change, and only an assignment is an invitation", () => {
  const open = session("A", "10:00", "11:00")
  const assigned = { ...open, open: undefined }
  expect(nextInvitation(undefined, open)).toBeNull()
  expect(nextInvitation(nextInvitation(undefined, assigned), open)).toMatchObject({ cancelled: true })
  expect(diffItineraries([open], [assigned])).toMatchObject([{ code: "meeting_added" }])
  expect(diffItineraries([assigned], [open])).toMatchObject([{ code: "meeting_added", open: true }])
})
