import { expect, test } from "vitest"
import { nextSettings, nextShortTitle } from "@/lib/core/events/rules/next-session"
import { eventSettings } from "@/lib/core/events/schema"

test.each([
  ["县人大二次会议", "云溪县第十九届人民代表大会第三次会议", "县人大三次会议"],
  ["十九届人大五次会议", "云溪县第二十届人民代表大会第一次会议", "二十届人大一次会议"],
  ["2027年人代会", "云溪县2028年人民代表大会", "2028年人代会"],
  ["县人代会", "云溪县第十九届人民代表大会第三次会议", "县人代会"],
  ["2nd Session", "Third Session of the 19th Congress", "Third Session"],
  ["县人大二次会议", "代表培训班", "代表培训班"],
  ["旧的名称", "新的名称", "新的名称"],
])("the short name %s under the title %s becomes %s", (shortTitle, title, expected) => {
  expect(nextShortTitle({ title: "旧的名称", shortTitle }, title)).toBe(expected)
})

test.each([
  ["云溪县第十九届人民代表大会第三次会议", "第十九届", 3],
  ["县19届人大4次会议", "第十九届", 4],
  ["云溪县第二十届人民代表大会第一次会议", "第二十届", 1],
  ["第六次会议", "第十九届", 6],
  ["The 3rd Session", "第十九届", 3],
  ["Fourth session", "第十九届", 4],
  ["县第十九届人大常委会第八次会议", "第十九届", 2],
  ["第九十次会议", "第十九届", 2],
  ["代表培训班", "第十九届", 2],
])("%s is of the term %s, and its session %i", (title, term, sessionOfTerm) => {
  const settings = nextSettings(eventSettings.parse({ term: "第十九届", sessionOfTerm: 2 }), title)
  expect(settings).toMatchObject({ term, sessionOfTerm, sessionsInTerm: Math.max(5, sessionOfTerm) })
})
