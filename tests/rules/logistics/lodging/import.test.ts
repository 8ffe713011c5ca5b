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
