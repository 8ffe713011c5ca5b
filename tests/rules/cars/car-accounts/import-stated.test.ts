import { expect, test } from "vitest"
import { readFleet, readPlaces, readTrips } from "@/tests/support/imports/lists/cars"
import { sheetOf } from "@/tests/support/imports/read"

const stated = ({ preview }) => preview.questions.filter(({ by }) => by === "assumption").map(({ code }) => code)

test.each([
  "2026年10月派车记录\n月|日|车号|去向|公里数\n#10|#12|1号车|南坪镇|50\n|#14|1号车|北塘乡|60\n小计||||110",
  "派车记录\n年|月|日|车号|去向|公里数\n#2026|#10|#12|1号车|南坪镇|50\n#2026|#10|#14|1号车|北塘乡|60",
  "派车记录\n2026年||车号|去向|公里数\n月|日\n#10|#12|1号车|南坪镇|50\n#10|#14|1号车|北塘乡|60",
  "2026年10月派车记录\n日期|车号|去向|公里数\n#12|1号车|南坪镇|50\n14日|1号车|北塘乡|60",
])("days in parts are read: %j", (text) => {
  const { writes, open } = readTrips([sheetOf(text)])
  expect([open, writes.trips.map(({ day }) => day)]).toEqual([[], ["2026-10-12", "2026-10-14"]])
})

test("a date alone has no month below a title of several", () => {
  const { writes } = readTrips([sheetOf("2026年1-3月派车记录\n日期|车号|去向|公里数\n#12|1号车|南坪镇|50")])
  expect(writes.trips).toEqual([])
})

test("the driver above a table is read, and assumed times are stated and shown", () => {
  const read = readTrips([
    sheetOf("驾驶员：贺志刚\n日期|车号|去向|时间|公里数\n2026-10-12|1号车|南坪镇|全天|50\n2026-10-13|1号车|南坪镇||50"),
  ])
  expect(read.writes.trips.map(({ driverId }) => driverId)).toEqual(["d1", "d1"])
  expect(read.rows.map(({ cells }) => cells[3])).toMatchObject([{ shown: ["08:00–18:00"] }, { shown: ["08:00–08:00"] }])
  expect(stated(read)).toEqual(["given", "car_day_parts"])
  expect(read.preview.notes).toEqual([{ code: "car_no_time", data: { count: 1 } }])
})

test("make and mileage are known, and both readings of seats are stated", () => {
  const read = readFleet([
    sheetOf("车牌号|厂牌型号|座位数|已行驶（万公里）\n云A10001|帕萨特|5|12.6\n云A10002|考斯特|19|3"),
  ])
  expect(read.writes.map(({ vehicle }) => vehicle)).toMatchObject([
    { seats: 4, odometerKm: 126_000, keptColumns: [{ heading: "厂牌型号", text: "帕萨特" }] },
    { seats: 19, kind: "MINIBUS" },
  ])
  expect(stated(read)).toEqual(["car_seats", "car_other_seats"])
})

test("that a round trip is halved is stated, and can be changed", () => {
  const sheet = sheetOf("目的地|往返里程|单程用时\n南坪镇|48|30")
  expect(stated(readPlaces([sheet]))).toEqual(["car_round_trip"])
  expect(readPlaces([sheet], { answers: { "car_round_trip:km": "no" } }).writes[0].drive.km).toBe(48)
})
