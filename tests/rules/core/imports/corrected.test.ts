import { describe, expect, test } from "vitest"
import { readLedger } from "@/tests/support/imports/lists/follow-up"
import { readGuests, readHotelRooms } from "@/tests/support/imports/lists/lodging"
import { readHistory } from "@/tests/support/imports/lists/seat-history"
import { readSuggestions } from "@/tests/support/imports/lists/suggestions"
import { NO_VENUES, readVenues } from "@/tests/support/imports/lists/venues"
import { sheetOf } from "@/tests/support/imports/read"
import { person } from "@/tests/support/plain"

const handling = (unitName: string, part: string, replies = []) => ({
  id: unitName,
  item: { id: "item" },
  unitName,
  handedAs: unitName,
  part,
  handedOn: "2026-03-05",
  endedOn: "",
  dueOn: "2026-06-05",
  requests: [],
  replies,
})
const REPLY = {
  answeredOn: "2026-05-06",
  dueOn: "2026-06-05",
  replyClass: "A",
  attitude: "satisfied",
  result: "satisfied",
}
const SUGGESTION = {
  known: [
    {
      id: "item",
      year: 2026,
      kind: "suggestion",
      number: "1",
      title: "关于修桥的建议",
      subject: "交通",
      grounds: "桥已老旧",
      signers: ["郝守仁", "丁香"].map((name) => ({ name, personId: null })),
      keptColumns: [],
    },
  ],
  handlings: [
    handling("县水利局", "lead", [REPLY]),
    handling("县财政局", "assisting"),
    handling("县林业局", "assisting"),
  ],
}

const FOLLOWED = {
  id: "item",
  year: 2026,
  number: 7,
  ledgerNumber: "甲7",
  title: "修渠",
  demand: "汛前完工",
  sourceKind: "decision",
  sourceText: "主任会议",
  asker: "邵德昌",
  supervisor: "周海燕",
  unit: "县水利局",
  owner: "郝守仁",
  helpers: [{ name: "县财政局" }, { name: "县林业局" }],
  handedOn: "2026-03-05",
  firstDue: "2026-06-05",
  due: "2026-07-05",
  state: "closed",
  doneOn: "2026-06-20",
  endedOn: "2026-06-25",
  keptColumns: [],
  isFiled: true,
  opening: "",
  reports: ["渠道已通水"],
}

const DEPUTY = person("郝守仁", { sex: "MALE", groupName: "城关镇代表团", unit: "县住房和城乡建设局" })
const NIGHTS = { participationId: "郝守仁", arrivesOn: "2026-03-11", leavesOn: "2026-03-14" }
const LODGED = {
  people: [DEPUTY, person("邵德昌", { sex: "MALE" })],
  hotels: ["云溪宾馆"],
  rooms: [{ id: "301", hotelId: "云溪宾馆", floor: "3", number: "301", beds: 1, stepFree: false, priceFen: 20_000 }],
  stays: [{ ...NIGHTS, roomId: "301", bed: 1, sharesAs: "MALE", pinned: false }],
  needs: [{ ...NIGHTS, single: false, stepFree: false, source: "entered" }],
}

const HALL = {
  ...NO_VENUES,
  venues: [{ id: "hall", name: "人民会堂", address: "东街1号" }],
  rooms: [
    {
      id: "room",
      venueName: "人民会堂",
      name: "第一会议室",
      floor: "二楼",
      layouts: [{ layout: "回形", capacity: 30 }],
      equipment: ["投影"],
      opensAt: 480,
      closesAt: 1320,
      setUpMinutes: 10,
      clearAwayMinutes: 10,
    },
  ],
}

const SEAT = {
  personId: "郝守仁",
  session: 1,
  row: 3,
  rows: 9,
  fromCentre: 2,
  groupName: "城关镇代表团",
  keptColumns: [],
}

/** Each column as its heading, the stored value, and corrections of it. Those that name the record have none. */
const LISTS = [
  [
    "suggestions",
    (tables) => readSuggestions(tables, SUGGESTION),
    `编号|1 标题|关于修桥的建议 主要内容|桥已老旧|桥已垮塌 领衔代表|郝守仁|邵德昌|丁香 联名代表|丁香|丁香、邵德昌 建议类别|交通|水利
    主办单位|县水利局|县公安局 协办单位|县财政局、县林业局|县财政局|县财政局、县林业局、城关镇 交办日期|2026-03-05|2026-03-06
    答复期限|2026-06-05|2026-09-05|6个月 答复日期|2026-05-06|2026-05-07|未答复 办理类别|A|B 办理态度|满意|基本满意 满意度|满意|基本满意 是否疑难|否|是`,
  ],
  [
    "follow-up",
    (tables) => readLedger(tables, { items: [FOLLOWED] }),
    `督办事项|修渠 承办单位|县水利局 编号|督〔2026〕7号|督〔2026〕8号 原编号|甲7|甲8 办理要求|汛前完工|年内完工 来源类别|会议决定|领导批示|农业
    来源|主任会议|常委会会议 交办人|邵德昌|丁香 督办人|周海燕|丁香 责任人|郝守仁|丁香 协办|县财政局、县林业局|县财政局 首次期限|2026-06-05|2026-06-06
    期限|2026-07-05|2026-07-06 状态|已销号|待销号 进展情况|渠道已通水|渠道已加固 办结日期|2026-06-20|2026-06-21 销号日期|2026-06-25|2026-06-26`,
  ],
  [
    "guests",
    (tables) => readGuests(tables, LODGED),
    `姓名|郝守仁 宾馆|云溪宾馆|青禾宾馆 房号|301|302 楼层|3楼|4楼 床位数|1|2 房型|单间|标准间 性别|男|女 代表团|城关|河西 单位|县住建局|县水利局
    入住日期|2026-03-11|2026-03-12 退房日期|2026-03-14|2026-03-15 晚数|3|2 是否住宿|是|否 单间|否|是 无障碍|否|是`,
  ],
  ["guests without rooms", (tables) => readGuests(tables, LODGED), "姓名|郝守仁 宾馆|云溪宾馆|青禾宾馆"],
  [
    "hotel rooms",
    (tables) => readHotelRooms(tables, LODGED),
    "宾馆|云溪宾馆 房号|301 楼层|3|4 床位|1|2 无障碍|否|是 房价|200|210",
  ],
  [
    "meeting rooms",
    (tables) => readVenues(tables, { known: HALL }),
    `场馆|人民会堂 会议室|第一会议室 楼层|二楼|三楼 容量|30|40 布局|回形|课桌式 地址|东街1号|东街2号 设备|投影|音响 布置时间|10|20 清场时间|10|20
    开放时间|08:00-22:00|09:00-22:00`,
  ],
  [
    "meeting rooms without seats",
    (tables) => readVenues(tables, { known: HALL }),
    "场馆|人民会堂 会议室|第一会议室 布局|回形|课桌式",
  ],
  [
    "earlier seats",
    (tables) => readHistory(tables, { participants: [DEPUTY], history: [SEAT] }),
    "姓名|郝守仁 会次|1 代表团|城关镇代表团|河西代表团 单位|县住建局|县水利局 排号|3|4 总排数|9|10 距中心座位数|2|3",
  ],
] as const

describe.each(LISTS)("a stored row of %s", (_, read, text) => {
  const columns = text.split(/\s+/).map((column) => column.split("|"))
  const readWith = (heading = "", value = "") => {
    const cells = columns.map(([own, stored]) => (own === heading ? value : stored))
    return read([sheetOf(`${columns.map(([own]) => own).join("|")}\n${cells.join("|")}`)])
  }

  test("is unchanged without a word", () => {
    const { rows, problems, open } = readWith()
    expect([rows.map(({ status }) => status), problems, open]).toEqual([["unchanged"], [], []])
  })

  test.each(columns.flatMap(([heading, , ...others]) => others.map((value) => [heading, value])))(
    "with %s %s is changed, or that cell is named",
    (heading, value) => {
      const { rows, preview } = readWith(heading, value)
      const field = preview.tables[0].columns.find((column) => column.heading === heading)?.use
      const isNamed = rows[0].problems?.some((problem) => problem.field === field && problem.severity !== "note")
      expect(isNamed ? "named" : rows[0].status).toMatch(/^(?:named|update|error|waiting)$/)
    },
  )
})

test("a difference in a ledger of suggestions quotes the stored value, also beside another unit", () => {
  const sheet = sheetOf("编号|标题|主办单位|交办日期|答复期限\n1|关于修桥的建议|县公安局|2026-03-05|2026-09-05")
  expect(readSuggestions([sheet], SUGGESTION).rows[0].problems.map(({ data }) => data)).toEqual([
    { field: "units", stored: "县水利局" },
    { field: "dueOn", stored: "2026-06-05" },
  ])
})

test("a corrected day of the hand-over adds no second follow-up item without a question", () => {
  const sheets = [sheetOf("事项|承办单位|交办日期|期限\n修渠|县水利局|2026-03-06|2026-07-05")]
  const items = [{ ...FOLLOWED, state: "accepted", doneOn: null, endedOn: null }]
  expect(readLedger(sheets, { items }).open).toMatchObject([{ key: "alike:handedOn" }])
  const { rows } = readLedger(sheets, { items, answers: { "alike:handedOn": "sameRecord" } })
  expect(rows[0].problems.at(-1)).toMatchObject({ field: "handedOn", data: { stored: "2026-03-05" } })
})

test("a second address of one venue is named", () => {
  const sheet = sheetOf("场馆|会议室|容量|地址\n人民会堂|第一会议室|30|东街1号\n人民会堂|第二会议室|30|东街2号")
  expect(readVenues([sheet]).problems).toEqual(["venue_address_stays"])
})

test.each(["MALE", null] as const)(
  "only the newcomer to a full room is refused, beside a guest of the sex %s",
  (sex) => {
    const people = [{ ...DEPUTY, sex }, LODGED.people[1]]
    const sheet = sheetOf("住宿时间：3月11日—14日\n姓名|房号\n邵德昌|301\n郝守仁|301")
    expect(readGuests([sheet], { ...LODGED, people }).rows.map(({ status }) => status)).toEqual(["error", "unchanged"])
  },
)
