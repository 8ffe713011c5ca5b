import { expect, it } from "vitest"
import { type Message, READERS, STARTS, type Truth } from "@/tests/store/workflows/by-hand/week/cast"
import { Oracle } from "@/tests/store/workflows/by-hand/week/oracle"
import { readText } from "@/tests/store/workflows/by-hand/week/reader"

it("tells every thing of the week by its minute", () => {
  const minutes = Object.values(STARTS).map((time) => Number(time.slice(-2)) % 30)
  expect(new Set(minutes).size).toBe(minutes.length)
})

it.each([
  [
    "一、今天（1月12日）开幕大会由上午9:00推迟至9:30，地点不变。各驻地发车时间改为9:02。",
    ["开幕大会: 09:00 → 12,09:30", "bus to 开幕大会:  → 12,09:02"],
  ],
  [
    "原定1月13日（星期三）下午2:10的农业审议，改在1月14日14:10举行，地点改为海棠厅。",
    ["农业审议: 13,14:10 → 14,14:10,海棠厅"],
  ],
  ["原定1月13日14:06的教育审议，您无需参加。", ["教育审议: 13,14:06 → lost"]],
  ["1月14日闭幕大会，您的座位改为3排4座。", ["seat at 闭幕大会:  → 3/4"]],
  ["1月14日闭幕大会，您的原定座位已取消，请按现场引导就座。", ["seat at 闭幕大会:  → lost"]],
  ["往返会场请改乘青松号，在云溪宾馆上下车。", ["bus:  → 青松号"]],
  ["1月14日午餐、晚餐照常安排。", ["午餐:  → 14", "晚餐:  → 14"]],
  ["13日晚请从809房换到812房。", ["bed: 809 → 812"]],
  ["乘车改为：1月12日 周二 09:53 青松号，人民会堂 → 云溪宾馆", ["bus from 开幕大会:  → 12,09:53,青松号"]],
  [
    "农业审议照常。会场引导调整为：1月14日 周四 14:34–15:59（原 1月13日 周三 14:04–15:29），海棠厅（原牡丹厅）",
    ["会场引导: 13,14:04,牡丹厅 → 14,14:34,海棠厅"],
  ],
])("reads %s", (text, expected) => {
  const statements = readText(text).map(
    ({ key, old, values, isLoss }) => `${key}: ${Object.values(old)} → ${isLoss ? "lost" : Object.values(values)}`,
  )
  expect(statements).toEqual(expected)
})

const [GUEST] = READERS
const toGuest = (text: string): Message => ({ way: "private", text, readers: [GUEST] })
function lodgedIn(place: string): Truth {
  const people = Object.fromEntries(
    READERS.map((name) => [name, name === GUEST ? { bed: { place, from: 1, until: 2 } } : {}]),
  )
  return { now: 0, people, common: {}, onLeave: [], unpublished: [], regained: {}, followers: [] }
}

it.each([
  ["801", "", [], []],
  ["802", "", ["房间由801改为802"], []],
  ["803", "", ["房间由801改为802"], ["untrue"]],
  ["803", "", ["房间由802改为803"], ["untrue"]],
  ["802", "", [], ["untold"]],
  ["801", "", ["房间改为801"], ["needless"]],
  ["801", "802", ["房间改为801"], []],
  ["801", "802", [], ["untold"]],
])("judges a guest who heard of room 801 and has %s (copied: %j, waiting: %j)", (room, copied, waiting, rules) => {
  const oracle = new Oracle()
  oracle.hear(toGuest("会期：三天"), lodgedIn("801"))
  if (copied) oracle.mayHear(toGuest(`房间改为${copied}`), lodgedIn(copied))
  oracle.check(lodgedIn(room), waiting.map(toGuest), true)
  expect(oracle.faults.map(({ rule }) => rule)).toEqual(rules)
})

it.each([
  [[], ["untold"]],
  [["由您主持：教育审议"], []],
])("judges a chair who has read only the group's first notice (waiting: %j)", (waiting, rules) => {
  const truth = lodgedIn("801")
  truth.people[GUEST].教育审议 = { from: 1, until: 2, isChair: true }
  const oracle = new Oracle()
  oracle.hear({ ...toGuest("会期：三天"), way: "group" }, truth)
  oracle.check(truth, waiting.map(toGuest), true)
  expect(oracle.faults.map(({ rule }) => rule)).toEqual(rules)
})
