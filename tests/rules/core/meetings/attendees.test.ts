import { expect, test } from "vitest"
import { assumedAttendees, everybodyText } from "@/lib/core/meetings/rules/attendees"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { parseScope } from "@/lib/core/meetings/rules/scope"
import { signUpLabel, unitSignUps } from "@/lib/core/meetings/rules/sign-ups"

/** The options of a question with these answers. */
const optionsOf = (heading, text) =>
  (/^(?:Yes|是)$/.test(text) ? [null] : text.split("; ")).map((choice) => ({
    choice,
    optionId: choice ?? heading,
    label: signUpLabel(heading, choice),
    heading: choice === null ? undefined : heading,
  }))

const ALL = everybodyText()
test.each([
  ["Dinner", "Yes", ["Gala Dinner", "Dinner committee"], ["Dinner", undefined]],
  ["Dinner", "Yes", ["Gala Dinner", "Welcome Dinner"], [null, null]],
  ["是否参加晚宴", "是", ["欢迎晚宴"], ["是否参加晚宴"]],
  ["Track", "Maps; Law", ["Maps", "Law"], ["Track: Maps", "Track: Law"]],
  ["Track", "Maps", ["Workshop: Maps", "Roadmaps", "Keynote: Maps"], ["Track: Maps", undefined, undefined]],
  ["Track", "Maps; Old maps", ["1: Maps", "2: Old maps"], ["Track: Maps", "Track: Old maps"]],
  ["Workshop", "A", ["Workshop A: Law", "A walk"], ["Workshop: A", undefined]],
  ["分论坛", "金融", ["分论坛一：金融创新"], ["分论坛: 金融"]],
  ["City", "Leeds", ["A walk through Leeds"], [undefined]],
  ["Board", "Yes", ["Meet the Board", "Board dinner"], [undefined, undefined]],
  ["Paid", "Yes", ["开幕式"], [ALL]],
  ["Paid", "Yes", ["Annual Dinner"], [ALL]],
  ["Paid", "Yes", ["Board dinner"], [undefined]],
  ["Paid", "Yes", ["Closing the pay gap"], [undefined]],
  ["Paid", "Yes", ["Keynote", "Maps"], [undefined, undefined]],
])("a column %s with %s and the sessions %j", (heading, text, titles, expected) => {
  const sessions = titles.map((title) => ({ title, kind: "OTHER", from: 60, to: 120, scopeText: "", scopes: [] }))
  const signUps = optionsOf(heading, text)
  const assumed = assumedAttendees(sessions, [], { groups: [], participants: [], signUps })
  expect(sessions.map((session) => assumed.get(session))).toEqual(expected)
})

test.each([
  ["Maps", "Hour 1", "ac"],
  ["Maps group", "Hour 1", "ac"],
  ["Maps workshop", "Hour 1", "ac"],
  ["Those registered for Law", "Hour 1", "bc"],
  ["Maps, Law", "Hour 1", "abc"],
  ["Dinner guests", "Hour 1", "b"],
  ["财务部全体人员", "Hour 1", "a"],
  ["Registered", "Workshop: Law", "bc"],
  ["Workshop", "Workshop: Law", "bc"],
  ["报名人员", "Law", "bc"],
  ["Ticket holders", "Gala dinner", "b"],
  ["Registered", "Hour 1", ""],
  ["Trustees", "Law", ""],
])("the participants %s of %s", (scopeText, title, expected) => {
  const people = [
    { id: "a", unit: "财务部", optionIds: ["Maps"] },
    { id: "b", unit: "", optionIds: ["Law", "Dinner"] },
    { id: "c", unit: "", optionIds: ["Maps", "Law"] },
  ]
  const signUps = [...optionsOf("Workshop", "Maps; Law"), ...optionsOf("Dinner", "Yes"), ...unitSignUps(people)]
  const roster = { groups: [], participants: [], signUps }
  const session = { title, kind: "OTHER", from: 60, to: 120, scopeText, scopes: parseScope(scopeText, roster).items }
  const { items } = parseScope(assumedAttendees([session], [], roster).get(session) ?? scopeText, roster)
  expect([...resolveScope(items, people)].sort().join("")).toBe(expected)
})
