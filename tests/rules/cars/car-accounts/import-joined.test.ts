import { expect, test } from "vitest"
import { READ } from "@/lib/core/imports/schema/preview"
import { readFleet, readTrips } from "@/tests/support/imports/lists/cars"
import { sheetOf } from "@/tests/support/imports/read"

test.each(["钱进 13805710011", "钱进13805710011", "钱进/13805710011", "钱进（138-0571-0011）"])(
  "%s is a driver with a number",
  (cell) => {
    const { writes } = readFleet([sheetOf(`车辆|核载（人）|司机\n1号车|6+1|${cell}`)])
    expect(writes).toMatchObject([{ vehicle: { seats: 6 }, driver: { name: "钱进", phone: "13805710011" } }])
  },
)

test("起 and 止 under 里程表 are the readings", () => {
  const merges = [0, 1, 2].map((column) => ({ row: 0, column, rows: 2, columns: 1 }))
  const sheet = sheetOf("日期|车辆|目的地|里程表|\n|||起|止\n2026-03-05|1号车|南坪镇|#30000|#30090", {
    merges: [...merges, { row: 0, column: 3, rows: 1, columns: 2 }],
  })
  expect(readTrips([sheet]).records).toMatchObject([{ outKm: 30000, inKm: 30090 }])
})

test("a new car that is noted as scrapped is left out, which is stated and can be overruled", () => {
  const sheets = [sheetOf("车辆|乘客座位|备注\n1号车|4|已报废")]
  const read = readFleet(sheets)
  expect([read.writes, read.open]).toEqual([[], []])
  expect(read.preview.questions).toMatchObject([{ key: "car_scrapped", by: "assumption" }])
  expect(readFleet(sheets, { answers: { car_scrapped: READ } }).writes).toMatchObject([{ vehicle: { name: "1号车" } }])
})
