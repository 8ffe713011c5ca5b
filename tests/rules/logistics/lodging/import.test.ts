import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { tablesOf } from "@/tests/rules/core/people/sample"
import { readGuests, readHotelRooms } from "@/tests/support/imports/lists/lodging"
import { sheetOf } from "@/tests/support/imports/read"
import { person } from "@/tests/support/plain"

const ledger = (name: string) => tablesOf(name, readFileSync(`tests/fixtures/ledgers/${name}`))
const roomsOf = ({ writes }): string => writes.rooms.map(({ hotel, number }) => hotel + number).join(" ")
const staysOf = ({ writes }): string[] =>
  writes.guests.map(({ id, roomId, arrivesOn, leavesOn }) => [id, roomId, arrivesOn, leavesOn].join(" "))

test.each([
  ["房号|房型\n301-303、305|标准间\n合  计|4间", "宾馆301 宾馆302 宾馆303 宾馆305"],
  ["房号|床位\n3-10|2\n1号楼 301|2", "宾馆3-10 宾馆1号楼 301"],
  ["房号|床位\n305-301|2", ""],
  ["楼号|房号|床位\nA|301|2\n|302|2\nB|301|2", "宾馆A-301 宾馆A-302 宾馆B-301"],
  ["楼号|房号|床位\n1号楼|101|2\n2号楼|201|2", "宾馆101 宾馆201"],
  ["2027年云溪宾馆客房表\n房号|床位\n301|2", "云溪宾馆301"],
])("the rooms of %j are %j", (text, rooms) => {
  expect(roomsOf(readHotelRooms([sheetOf(text)]))).toBe(rooms)
})

test("each hotel may have a sheet with the same numbers, and a sheet without a hotel is asked about", () => {
  const rooms = (sheet: string) => sheetOf("房号|床位\n301|2", { sheet })
  expect(roomsOf(readHotelRooms([rooms("云溪宾馆"), rooms("青禾宾馆")]))).toBe("云溪宾馆301 青禾宾馆301")
  const hotels = ["云溪宾馆", "青禾宾馆"]
  expect(readHotelRooms([rooms("Sheet1")], { hotels }).open).toMatchObject([{ key: "hotel:0" }])
  expect(roomsOf(readHotelRooms([rooms("Sheet1")], { hotels, answers: { "hotel:0": "青禾宾馆" } }))).toBe("青禾宾馆301")
})

test("two columns of names share their room and days", async () => {
  const event = { startsOn: "2027-02-16", endsOn: "2027-02-19" }
  expect(staysOf(readGuests(await ledger("allocation-two-columns.xlsx"), { event }))).toEqual([
    "魏雅瑶 宾馆/901 2027-02-16 2027-02-19",
    "欧阳志远 宾馆/901 2027-02-16 2027-02-19",
  ])
})

test("vacant rooms ask nothing and name nobody", () => {
  const { writes, open, preview } = readGuests([
    sheetOf("房号|房型|姓名\n301|标间|\n302||\n303|标间|空房\n304|标间|郝守仁 邵德昌"),
  ])
  expect([open, preview.counts.skipped]).toEqual([[], 3])
  expect(writes.needs).toMatchObject([{ participationId: "郝守仁", keptColumns: [] }, { participationId: "邵德昌" }])
})

test.each([
  ["#3.13|#3.2", "2026-03-13 2026-03-20"],
  ["#3.1|#3.4", "2026-03-01 2026-03-04"],
  ["#3.1|#3.13", "lost_zero"],
  ["2.27|3.1", "2026-02-27 2026-03-01"],
])("the days %s are asked about only if two readings are likely", (days, expected) => {
  const { writes, open } = readGuests([sheetOf(`姓名|入住|退房\n郝守仁|${days}`)])
  expect(open[0]?.code ?? `${writes.needs[0].arrivesOn} ${writes.needs[0].leavesOn}`).toBe(expected)
})

test.each([
  ["王凯|河西|", "b"],
  ["王凯||女", "a"],
  ["王凯||", "namesake"],
])("namesakes are told apart by delegation or sex: %s", (line, expected) => {
  const people = [
    person("a", { name: "王凯", sex: "FEMALE", groupName: "城关代表团" }),
    person("b", { name: "王凯", sex: "MALE", groupName: "河西代表团" }),
  ]
  const { writes, open } = readGuests([sheetOf(`姓名|代表团|性别\n${line}`)], { people })
  expect(open[0]?.code ?? writes.needs[0].participationId).toBe(expected)
})

test.each(["床位1|床位2", "住客1|住客2", "入住人一|入住人二", "A床|B床", "1号床|2号床"])(
  "%s each name a guest",
  (beds) => {
    const { writes, open } = readGuests([sheetOf(`房号|${beds}\n301|郝守仁|邵德昌\n302|/|岳文斌`)])
    expect(open).toEqual([])
    expect(writes.guests.map(({ id, roomId }) => id + roomId.slice(-3))).toEqual([
      "郝守仁301",
      "邵德昌301",
      "岳文斌302",
    ])
  },
)

test.each([
  ["住宿时间：3月12日—3月14日", "", "12 14", []],
  ["住宿时间：2026年3月12日 至 14日", "", "12 14", []],
  ["入住时间：3月12日下午 退房时间：3月14日", "", "12 14", []],
  ["入住日期：3月12-14日", "", "12 14", []],
  ["住宿时间：另行通知", "", "09 20", ["stay_unread", "stay_assumed"]],
  ["住宿时间：3月12日—3月15日", "13日入住", "13 15", ["stay_from_remark"]],
  ["住宿时间：3月12日—3月15日", "回族，14日上午退房", "12 14", ["stay_from_remark"]],
  ["住宿安排表", "13日入住", "13 20", ["stay_from_remark", "stay_half_assumed"]],
  ["住宿时间：3月12日—3月15日", "司机13日入住", "12 15", ["stay_unread"]],
])("under %j, the remark %j gives the days %s", (title, remark, days, warnings) => {
  const { writes, open, problems } = readGuests([sheetOf(`${title}\n序号|姓名|备注\n1|郝守仁|${remark}`)])
  expect([open, problems]).toEqual([[], warnings])
  expect(`${writes.needs[0].arrivesOn} ${writes.needs[0].leavesOn}`.replaceAll("2026-03-", "")).toBe(days)
})

test("the columns of a row go before its remark and the title, and one column may hold both days", () => {
  const own = readGuests([sheetOf("住宿时间：3月12日—3月15日\n姓名|入住|晚数|备注\n郝守仁|3月11日|2|13日入住")])
  expect(own.writes.needs).toMatchObject([{ arrivesOn: "2026-03-11", leavesOn: "2026-03-13" }])
  expect(own.problems).toEqual(["stay_unread"])
  const { writes } = readGuests([sheetOf("姓名|住宿时间\n郝守仁|3月12日-14日")])
  expect(writes.needs).toMatchObject([{ arrivesOn: "2026-03-12", leavesOn: "2026-03-14" }])
})

test("short forms of room types are known, and any other type is asked about once", () => {
  const sheet = sheetOf("房号|房型\n301|双标\n302|单标间\n303|豪套\n304|亲子房\n305|亲子房")
  expect(readHotelRooms([sheet]).open).toMatchObject([{ key: "beds:亲子房", count: 2 }])
  const { writes } = readHotelRooms([sheet], { answers: { "beds:亲子房": "3" } })
  expect(writes.rooms.map(({ beds }) => beds)).toEqual([2, 1, 1, 3, 3])
})

test("a remark may say that a room is step-free, or that a guest needs one", () => {
  const { writes } = readHotelRooms([sheetOf("房号|床位|备注\n301|2|朝南，无障碍\n302|2|非无障碍\n303|2|近无障碍电梯")])
  expect(writes.rooms.map(({ stepFree }) => stepFree)).toEqual([true, null, null])
  expect(readGuests([sheetOf("姓名|备注\n郝守仁|需无障碍房间")]).writes.needs).toMatchObject([{ stepFree: true }])
})

test.each([
  ["301|1|甲一", ["甲一"], []],
  ["301|2|甲一", ["甲一"], ["guest_alone"]],
  ["301|2|甲一\n301|2|丙三", ["丙三"], ["bed_refused"]],
  ["301|2|甲一\n301|2|乙二", [], ["bed_refused", "bed_refused"]],
])("somebody without a sex has a room only alone: %j", (lines, lodged, problems) => {
  const people = ["甲一", "乙二", "丙三"].map((name) => person(name, { name, sex: name === "丙三" ? "MALE" : null }))
  const read = readGuests([sheetOf(`住宿时间：3月12日—14日\n房号|床位数|姓名\n${lines}`)], { people })
  expect(read.writes.guests.map(({ id }) => id)).toEqual(lodged)
  expect(read.problems.filter((code) => code !== "hotel_room_added")).toEqual(problems)
})

test.each([
  ["县人大会议代表住宿安排表（3月11日—14日）", "11 14"],
  ["代表名单\n2026年3月11日（星期三）至3月14日", "11 14"],
  ["代表名单\n会期：3月11-14日", "11 14"],
  ["代表名单 2026.3.11-3.14", "11 14"],
  ["代表名单（3月11日—14日）\n入住时间：3月10日 退房时间：3月15日", "10 15"],
  ["代表名单\n报到时间：3月11日—12日", "09 20"],
  ["1号—3号楼名单", "09 20"],
])("below %j, a row without days stays %s", (title, days) => {
  const { writes, open, preview } = readGuests([sheetOf(`${title}\n姓名|入住|退房\n郝守仁||\n邵德昌|3月12日|3月13日`)])
  const stays = writes.needs.map(({ arrivesOn, leavesOn }) => `${arrivesOn} ${leavesOn}`.replaceAll("2026-03-", ""))
  expect([open, stays]).toEqual([[], [days, "12 13"]])
  const stated = preview.questions.filter(({ code }) => code === "stay_of_title").map(({ count }) => count)
  expect(stated).toEqual(days === "11 14" ? [1] : [])
})

test("a column of stays shows the nights as they are stored, in every row", () => {
  const { rows } = readGuests([
    sheetOf("姓名|住宿时间|备注\n郝守仁|3月11日-15日|\n邵德昌|3月11日-15日|\n岳文斌|3月11日-15日|13日提前退房"),
  ])
  expect(rows.map(({ cells }) => cells[1].shown)).toEqual(
    ["15", "15", "13"].map((day) => [`2026-03-11 – 2026-03-${day}`]),
  )
  expect(rows[2].cells[2]).toBe("13日提前退房")
})

test("a guest's sex under 住宿人员 is read, and a first hotel without a name is stated", () => {
  const { open, preview } = readGuests([sheetOf("房号|住宿人员||备注\n|姓名|性别|\n301|郝守仁|男|")])
  expect([open, preview.tables[0].columns[2].use]).toEqual([[], "sex"])
  expect(preview.questions).toMatchObject([{ code: "hotel_unnamed" }])
})

test("the rooms of guests tell their hotels only if all of them do", () => {
  const rooms = [
    ["云溪宾馆", "301"],
    ["青禾宾馆", "501"],
  ].map(([hotelId, number]) => ({ id: number, hotelId, number, floor: "", beds: 2 }))
  const read = (number: string) =>
    readGuests([sheetOf(`房号|姓名\n301|郝守仁\n${number}|邵德昌`)], { hotels: ["云溪宾馆", "青禾宾馆"], rooms })
  expect(read("501").writes.guests.map(({ roomId }) => roomId)).toEqual(["云溪宾馆/301", "青禾宾馆/501"])
  expect(read("502").open).toMatchObject([{ code: "hotel" }])
})

test("the export of the page keeps none of the columns that it works out", () => {
  const sheet = sheetOf(
    "姓名|代表团|住宿日期|要求|来源|已安排\n郝守仁|出席|3月12日—3月15日 3 晚|单间|单独登记|宾馆 301",
  )
  expect(readGuests([sheet]).writes.needs).toMatchObject([{ keptColumns: [] }])
})
