import { expect, test } from "vitest"
import { followMeeting, isLeftBehind } from "@/lib/session/shifts/rules/follow"
import { readHelperLines } from "@/lib/session/shifts/rules/helper-lines"
import { splitHours } from "@/lib/session/shifts/rules/hours"
import { rotaShift } from "@/tests/support/shifts/rotas"

const hours = (from: number, to: number) => ({ from: from * 60, to: to * 60 })
const meetings = (from: number, to: number, more = {}) =>
  new Map([["talk", { id: "talk", ...hours(from, to), room: "Library", cancelled: false, ...more }]])
const following = (from: number, to: number, more = {}) =>
  rotaShift("usher", from, to, { meeting: { id: "talk", ...hours(10, 12) }, place: "Studio", ...more })

test.each([
  ["around it, moved", [9.5, 12.5], [14, 16], [13.5, 16.5]],
  ["around it, longer", [9.5, 12.5], [10, 13], [9.5, 13.5]],
  ["setting up", [9, 10], [11, 15], [10, 11]],
  ["clearing up", [12, 13], [10, 14], [14, 15]],
  ["its first hour", [10, 11], [14, 18], [14, 15]],
  ["its last hour, which is cut", [11, 12], [10, 10.5], [11, 12]],
])("a shift follows a meeting from 10 to 12: %s", (_, [from, to], [start, end], [newFrom, newTo]) => {
  expect(followMeeting(following(from, to), meetings(start, end), 0)).toMatchObject(hours(newFrom, newTo))
})

test("only a shift in the meeting's room changes rooms with it", () => {
  expect(followMeeting(following(10, 12), meetings(10, 12), 0).place).toBe("Studio")
  expect(followMeeting(following(10, 12, { inMeetingRoom: true }), meetings(10, 12), 0).place).toBe("Library")
})

test("a shift is cancelled with its meeting or without it, and one that has been worked stays", () => {
  const shift = following(10, 12)
  expect(followMeeting(shift, meetings(10, 12, { cancelled: true }), 0).cancelled).toBe(true)
  expect(followMeeting(shift, new Map(), 0).cancelled).toBe(true)
  expect(followMeeting(shift, new Map(), 20 * 60)).toBe(shift)
  expect(followMeeting(shift, meetings(14, 16), 20 * 60)).toBe(shift)
  expect(followMeeting(shift, meetings(34, 36), 20 * 60)).toMatchObject(hours(34, 36))
})

test.each([
  [8, 14, 120, [8, 10, 12, 14]],
  [8, 12.5, 120, [8, 10, 12.5]],
  [8, 13, 120, [8, 10, 12, 13]],
  [8, 8.5, 120, [8, 8.5]],
  [8, 14, null, [8, 14]],
])("%s to %s is split every %s minutes without a gap", (from, to, minutes, edges) => {
  expect(splitHours(hours(from, to), minutes)).toEqual(edges.slice(1).map((end, at) => hours(edges[at], end)))
})

test.each([
  ["Ava Kelly", ["Ava Kelly||"]],
  ["Ava Kelly <ava@example.org>", ["Ava Kelly|ava@example.org|"]],
  ["ava@example.org\tAva O'Neill\t(212) 555-0100\r\n\r\n", ["Ava O'Neill|ava@example.org|(212) 555-0100"]],
  ["Ava Kelly, ava2@example.org, +353 87 123 4567", ["Ava Kelly|ava2@example.org|+353 87 123 4567"]],
  ["何苗13900001111\n苏波、郭勇", ["何苗||13900001111", "苏波||", "郭勇||"]],
])("helpers are read from %j", (text, expected) => {
  expect(readHelperLines(text).value.map(({ name, email, phone }) => `${name}|${email}|${phone}`)).toEqual(expected)
})

test.each(["Name\tEmail", "ava@example.org", "Ava a@example.org b@example.org", "苏波、郭勇 13900001111", "Ava 12"])(
  "the line %j is refused with its number",
  (line) => {
    expect(readHelperLines(`Bob Ray\n${line}`).refusal).toMatchObject({ code: "helper_line_unclear", line: 2 })
  },
)

test.each([
  ["its hours", 9.75, 12, "", [14, 16], true],
  ["its room", 9, 13, "library", [14, 16], true],
  ["its room, all day", 9, 17, "Library", [14, 16], false],
  ["a desk elsewhere", 8, 13, "Lobby", [14, 16], false],
  ["its room, later", 12, 14, "Library", [14, 16], false],
])("a meeting from 10 to 12 moves: a shift with %s is left behind", (_, from, to, place, [start, end], expected) => {
  const shift = rotaShift("usher", from, to, { place })
  expect(isLeftBehind(shift, meetings(10, 12).get("talk"), meetings(start, end).get("talk"))).toBe(expected)
})
