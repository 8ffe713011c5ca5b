import { expect, test } from "vitest"
import { draftedLetter, staleParts } from "@/lib/session/letters/rules/draft"
import { attendeeLines, bodyInTitle } from "@/lib/session/letters/rules/small-meeting"
import { letterContent } from "@/lib/session/letters/schema"
import { cleanEvent } from "@/tests/rules/workflows/readiness/clean-event"

function sessionWith(units: readonly string[]) {
  const clean = cleanEvent()
  const [first] = clean.plan.participants
  const observers = units.map((unit) => ({ ...first, id: unit, unit, category: "OBSERVER" as const }))
  return { ...clean, plan: { ...clean.plan, participants: [first, ...observers] } }
}

test("the notice of a session names the units that observe, and one more does not outdate it", () => {
  const units = Array.from({ length: 45 }, (_, at) => `县第${at + 1}局`)
  const letter = letterContent.parse(draftedLetter("meeting", null, sessionWith(units)))
  expect(letter.people).toBe(`1．出席：全体代表；\n2．列席：${units.join("、")}有关同志。`)
  expect(staleParts(letter, sessionWith([...units, "县财政局"]))).toEqual([])
})

test("units whose names would not fit into the notice are summed up", () => {
  const units = Array.from({ length: 55 }, (_, at) => `${"局".repeat(90)}${at}`)
  expect(letterContent.parse(draftedLetter("meeting", null, sessionWith(units))).people).toContain(
    "列席：各有关单位同志",
  )
})

test.each([
  ["云溪县第十九届人民代表大会第二次会议", "congress", "云溪县人大常委会决定召开"],
  ["云溪县城关镇第五届人民代表大会第二次会议", "congress", "经研究，决定召开"],
  ["云溪县第十九届人大常委会第五次会议", "committee", "经研究，决定召开"],
] as const)("the notice of %s says who convenes it", (title, body, opening) => {
  const clean = cleanEvent()
  clean.event.settings.attendance.body = body
  const { basis } = draftedLetter("meeting", null, { ...clean, event: { ...clean.event, title } })
  expect(basis).toBe(`${opening}${title}。现将有关事项通知如下：`)
})

test.each([
  ["县第十八届人大常委会第九次会议", "出席：县第十八届人大常委会组成人员"],
  ["县安全生产委员会2027年第一次全体会议", "出席：县安全生产委员会组成人员"],
  ["企业家座谈会", "出席：云溪茶业有限公司总经理，县财政局有关同志"],
])("who attends %s", (title, expected) => {
  const people = ["云溪茶业有限公司总经理", "县财政局"].map((unit) => ({ category: "DEPUTY", unit, post: "" }))
  expect(attendeeLines(people, bodyInTitle(title))).toEqual([expected])
})

test("marking the opening outdates no letter, and moving it does", () => {
  const clean = cleanEvent()
  const withOpening = (later: number) => {
    const meetings = clean.plan.meetings.map((meeting) =>
      meeting.id === "p1" ? { ...meeting, opensEvent: true, from: meeting.from + later } : meeting,
    )
    return { ...clean, plan: { ...clean.plan, meetings } }
  }
  const [unmarked, marked] = [clean, withOpening(0)].map((plan) =>
    letterContent.parse(draftedLetter("meeting", null, plan)),
  )
  expect(marked.time).toMatch(/9:00举行第一次全体会议，.*10:30开幕，.*结束。$/)
  expect(staleParts(unmarked, withOpening(0))).toEqual([])
  expect(staleParts(marked, withOpening(10))).toEqual(["time"])
})
