import { expect, test } from "vitest"
import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { sentenceText } from "@/lib/kernel/sentence"
import { ridesForGroup, summarizeRides } from "@/lib/logistics/buses/rules/news"
import { staysForGroup } from "@/lib/logistics/lodging/rules/news"
import { mealsForGroup } from "@/lib/logistics/meals/rules/news"
import { wordsFor } from "@/lib/platform/messages"
import { differencesOf } from "@/lib/session/itineraries/rules/arrangements"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

const zone = "Asia/Shanghai"
const people = ["城关镇", "南坪镇", ""].map((groupName, id) => ({ id: `${id}`, groupName }))
const plan = { event: { zone }, people, meetings: [{ id: "m", title: "开幕会" }] } as unknown as PlanSnapshot
const minute = (time: string, day = 13): number => Date.parse(`2027-01-${day}T${time}+08:00`) / 60_000

function ride(time: string, start = "东楼", bus = start, day = 13): Arrangement {
  const values = { time: { dayAndTime: minute(time, day) }, start, end: "会堂", bus }
  return { key: "ride m out", meetingId: "m", at: minute(time, day), sentence: { key: "mail.ride", values } }
}

function bed(leaves: number, room = "301"): Arrangement {
  const values = { room, from: { day: 0 }, to: { day: minute("12:00", leaves) } }
  return { key: "bed", at: 0, sentence: { key: "mail.room", values } }
}

function meal(time: string, place = ""): Arrangement {
  const values = { sitting: "午餐", time: { dayAndTime: minute(time) }, place, packed: "false", audience: "lodged" }
  return { key: "meal s", at: minute(time), sentence: { key: "mail.meal", values } }
}

const WORDING = { buses: ridesForGroup, lodging: staysForGroup, meals: mealsForGroup }
const RIDES = [ride("08:20"), ride("08:20", "西楼")]
const LUNCH = [meal("12:00"), meal("12:00")]
/** The first of them may have heard something else in a text that was only copied. */
const inDoubt = ([first, ...others]: Arrangement[]) => [{ ...first, isUncertain: true }, ...others]
const oneEach = (all: Arrangement[]) => new Map(all.map((own, id) => [`${id}`, [own]]))

test.each<[keyof typeof WORDING, string, Arrangement[], Arrangement[]]>([
  ["buses", "1月13日开幕会的各驻地班车发车时间改为8:50。", RIDES, [ride("08:50"), ride("08:50", "西楼")]],
  [
    "buses",
    "1月13日开幕会的各驻地班车发车时间改为西楼 8:40、东楼 8:50。",
    RIDES,
    [ride("08:50"), ride("08:40", "西楼")],
  ],
  ["buses", "原定1月13日开幕会的班车，去程8:20，现已取消。", RIDES, []],
  [
    "buses",
    "1月14日开幕会的班车发车时间为8:20。",
    [RIDES[0], RIDES[0]],
    Array(2).fill(ride("08:20", "东楼", "东楼", 14)),
  ],
  [
    "buses",
    "3号车改在北门上下车。",
    Array(2).fill(ride("08:20", "东楼", "3号车")),
    Array(2).fill(ride("08:20", "北门", "3号车")),
  ],
  ["buses", "", inDoubt(Array(2).fill(ride("08:20", "东楼", "3号车"))), Array(2).fill(ride("08:20", "北门", "3号车"))],
  ["buses", "", RIDES, RIDES.toReversed()],
  [
    "lodging",
    "原定1月14日退房的人员，住宿顺延一晚，改为1月15日退房，房间不变。",
    [bed(14), bed(14)],
    [bed(15), bed(15)],
  ],
  [
    "lodging",
    "原定1月14日退房的人员（809 除外），改为1月13日退房，房间不变。",
    [bed(14), bed(14), bed(14, "809")],
    [bed(13), bed(13), bed(14, "809")],
  ],
  ["lodging", "", [bed(14), bed(14), bed(14)], [bed(15), bed(15), bed(14)]],
  ["lodging", "", [bed(14), bed(14)], [bed(14, "302"), bed(14, "302")]],
  ["meals", "1月13日为住会人员安排午餐，12:00用餐。", [], LUNCH],
  [
    "meals",
    "原定1月13日的午餐，改在1月13日分批用餐：城关镇 12:30、南坪镇 12:45。",
    LUNCH,
    [meal("12:30"), meal("12:45")],
  ],
  ["meals", "1月13日午餐改在西厅，时间不变。", LUNCH, Array(2).fill(meal("12:00", "西厅"))],
  [
    "meals",
    "原定1月13日的午餐，改在1月13日12:00用餐，地点为西厅。",
    inDoubt(LUNCH),
    Array(2).fill(meal("12:00", "西厅")),
  ],
  ["meals", "原定1月13日的午餐，现已取消。", LUNCH, []],
  ["meals", "", [...LUNCH, meal("12:00")], [meal("12:00")]],
])("%s, case %#: the group reads %j", (noun, expected, before, after) => {
  const present = oneEach(after)
  const sentences = WORDING[noun]({ plan, present, differences: differencesOf(oneEach(before), present) })
  const texts = Array.from(sentences, ([{ news }, { key, values }]) =>
    sentenceText(wordsFor("zh-CN", noun), { key, values: { ...values, news } }, { locale: "zh-CN", zone }),
  )
  expect([...new Set(texts)].join()).toBe(expected)
})

test("the usual meals of an added day share a sentence", () => {
  const mealsOn = (day: number): Arrangement[] =>
    Object.entries({ 午餐: "12:00", 晚餐: "18:00" }).map(([sitting, time]) => {
      const at = minute(time, day)
      return { key: `meal ${at}`, at, sentence: { key: "mail.meal", values: { sitting, time: { dayAndTime: at } } } }
    })
  const forTwo = (meals: Arrangement[]) => new Map(["0", "1"].map((id) => [id, meals]))
  const present = forTwo([13, 14].flatMap(mealsOn))
  const sentences = mealsForGroup({ plan, present, differences: differencesOf(forTwo(mealsOn(13)), present) })
  expect([...new Set(sentences.values())]).toMatchObject([{ values: { sitting: { list: ["午餐", "晚餐"] } } }])
})

test.each([
  ["14:00", "3号车", ["mail.otherBus", "mail.otherBus"]],
  ["14:30", "3号车", ["mail.otherBus", "mail.ride"]],
  ["14:00", "1号车", ["mail.ride"]],
])("another bus, with the second ride at %s on %s, is told as %j", (time, bus, expected) => {
  const before = [ride("08:20", "东楼", "1号车"), { ...ride("14:00", "东楼", "1号车"), key: "ride n out" }]
  const after = [ride("08:20", "东楼", "3号车"), { ...ride(time, "东楼", bus), key: "ride n out" }]
  const differences = differencesOf(new Map([["0", before]]), new Map([["0", after]])).get("0")
  expect(summarizeRides(differences, after).map(({ comparison, sentence }) => (comparison ?? sentence).key)).toEqual(
    expected,
  )
})
