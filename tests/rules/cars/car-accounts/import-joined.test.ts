import { expect, test } from "vitest"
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
