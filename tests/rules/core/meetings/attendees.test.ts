import { expect, test } from "vitest"
import { assumedAttendees, everybodyText } from "@/lib/core/meetings/rules/attendees"
import { signUpsIn } from "@/lib/core/meetings/rules/sign-ups"

const ALL = everybodyText()
test.each([
  ["Dinner", "Yes", ["Gala Dinner", "Dinner committee"], ["Dinner", undefined]],
  ["Dinner", "Yes", ["Gala Dinner", "Welcome Dinner"], [null, null]],
  ["是否参加晚宴", "是", ["欢迎晚宴"], ["是否参加晚宴"]],
  ["Track", "Maps; Law", ["Maps", "Law"], ["Track: Maps", "Track: Law"]],
  ["Talk title", "Maps", ["Maps"], [undefined]],
  ["Board", "Yes", ["Meet the Board", "Board dinner"], [undefined, undefined]],
  ["Paid", "Yes", ["开幕式"], [ALL]],
  ["Paid", "Yes", ["Annual Dinner"], [ALL]],
  ["Paid", "Yes", ["Board dinner"], [undefined]],
  ["Paid", "Yes", ["Closing the pay gap"], [undefined]],
  ["Paid", "Yes", ["Keynote", "Maps"], [undefined, undefined]],
])("a column %s with %s and the sessions %j", (heading, text, titles, expected) => {
  const sessions = titles.map((title) => ({ title, kind: "OTHER", from: 60, to: 120, scopeText: "", scopes: [] }))
  const signUps = signUpsIn([{ id: "a", keptColumns: [{ heading, text }] }])
  const assumed = assumedAttendees(sessions, [], { groups: [], participants: [], signUps })
  expect(sessions.map((session) => assumed.get(session))).toEqual(expected)
})
