import { readFileSync } from "node:fs"
import { expect, it } from "vitest"
import type { Cell, Table } from "@/lib/kernel/sheets/sheet"
import { stampOf } from "@/lib/kernel/zoned"
import { readTables } from "@/lib/platform/xlsx"
import { readFleet, readPlaces, readTrips } from "@/tests/support/imports/lists/cars"
import { sheetOf } from "@/tests/support/imports/read"

const ledger = async (name: string) => {
  const read = await readTables({ name, bytes: readFileSync(`tests/fixtures/ledgers/${name}`) })
  if (!read.ok) throw new Error(read.refusal.code)
  return [...read.value]
}
const sheet = (rows: Cell[][], more: Partial<Table> = {}): Table[] => [{ sheet: "Sheet1", rows, ...more }]
const errorsOf = ({ rows }: { rows: readonly { problems?: readonly { code: string; severity: string }[] }[] }) =>
  rows.map(({ problems = [] }) =>
    problems
      .filter(({ severity }) => severity === "error")
      .map(({ code }) => code)
      .join(),
  )

it("reads a list of cars with a title, a sum and the office's own headings", () => {
  const plan = readFleet(
    sheet([
      ["县人大机关公务用车一览表"],
      ["序号", "车牌号码", "品牌型号", "核载\n人数", "年检到期", "保险到期", "驾驶员", "联系电话", "准驾车型"],
      [1, "云Ａ·12345", "帕萨特", "5人", "2027年5月", "2027.6.30", "贺志刚", 13900000001, "A1A2"],
      [2, "云A23456", "别克GL8", 7, 46500, "—", "吴一凡", "139 0000 0002", "c1"],
      [3, "云A 12345", "轿车", 5],
      [4, "云A99999", "轿车", "五六个"],
      [5, "云A88888", "轿车", 5, "2027-02-30"],
      [null, "合计", null, 22],
    ]),
  )
  expect(errorsOf(plan)).toEqual(["", "", "car_row_twice", "number_unreadable", "day_unreadable", ""])
  expect(plan.preview.counts.skipped).toBe(1)
  expect(plan.writes).toMatchObject([
    {
      vehicle: {
        plate: "云A·12345",
        kind: "SEDAN",
        seats: 4,
        keptColumns: [{ heading: "品牌型号", text: "帕萨特" }],
        inspectionUntil: "2027-05-31",
        insuranceUntil: "2027-06-30",
      },
      driver: { name: "贺志刚", phone: "13900000001", licence: "A1" },
    },
    {
      vehicle: { kind: "VAN", seats: 6, inspectionUntil: "2027-04-23", insuranceUntil: "" },
      driver: { phone: "13900000002", licence: "C1" },
    },
  ])
})

it("reads places with their drives, and names half a drive and a second drive that differs", () => {
  const plan = readPlaces(
    sheet([
      ["目的地", "简称", "单程时间", "距离（公里）", "起点"],
      ["南坪镇政府", "南坪", "40分钟", "24 公里"],
      ["市人大", null, "1小时15分钟", 86.5],
      ["市人大", null, 50, 60, "南坪"],
      ["北塘乡", null, 30],
      ["南坪", null, 45, 24],
    ]),
  )
  expect(errorsOf(plan)).toEqual(["", "", "", "car_drive_half", "car_row_twice"])
  expect(plan.writes.map(({ place, drive }) => [drive?.from, place.name, drive?.minutes, drive?.km])).toEqual([
    ["机关", "南坪镇政府", 40, 24],
    ["机关", "市人大", 75, 86.5],
    ["南坪镇政府", "市人大", 50, 60],
  ])
})

const zone = "Asia/Shanghai"
const HEAD = ["日期", "车号", "驾驶员", "用车人", "去向", "出车时间", "返回时间", "起始里程", "终止里程", "行驶里程"]

it.each<[Cell[], string]>([
  [
    ["2027-03-09", "1号车", "贺志刚", "崔毅", "南坪镇", "08:30", "11:00", 1000, 1048],
    "2027-03-09 08:30 2027-03-09 11:00 崔毅 1048",
  ],
  [
    ["3月9日", "云A·12345", null, "崔 毅、高远", "南坪镇", "下午2点", "17:30", "1,000", "１０４８"],
    "2027-03-09 14:00 2027-03-09 17:30 崔毅,高远 1048",
  ],
  [
    [46455, "１号车", null, "崔毅 高远 调研组", "南坪镇", 0.375, null, null, null, "48公里"],
    "2027-03-09 09:00 2027-03-09 09:00 崔毅,高远 48000",
  ],
  [
    ["2027/3/9", "1号车", null, "崔毅", "南坪镇", "8:00-12:00", null, 1000, 1048],
    "2027-03-09 08:00 2027-03-09 12:00 崔毅 1048",
  ],
  [["2027-03-09", "1号车", null, "崔毅", "南坪镇", null, null, 1048, 1000], "car_in_lower"],
  [["2027-03-09", "9号车", null, "崔毅", "南坪镇", null, null, 1000, 1048], "car_vehicle_unknown"],
  [["2027-03-09", "1号车", "路人", "崔毅", "南坪镇", null, null, 1000, 1048], "car_driver_unknown"],
  [["2027-05-09", "1号车", null, "崔毅", "南坪镇", null, null, 1000, 1048], "day_ahead"],
  [["2027-03-09", "1号车", null, "崔毅", "南坪镇"], "car_distance_missing"],
  [["2027-03-09", "1号车", null, "崔毅", "南坪镇", "早些时候", null, 1000, 1048], "time_unreadable"],
])("reads the trip %j as %s", (cells, expected) => {
  const plan = readTrips(sheet([["2027年3月行车登记表"], HEAD, cells]), {
    answers: { "column:出车时间": "outAt", "column:日期": "day" },
  })
  const [written] = plan.writes.trips.map(({ record: { outAt, inAt, inKm, statedMetres }, riderIds }) =>
    [stampOf(outAt, zone), inAt && stampOf(inAt, zone), riderIds, inKm ?? statedMetres].join(" "),
  )
  expect(written ?? errorsOf(plan)[0]).toBe(expected)
})

it("takes a merged day for each of its rows, and keeps two like drives of a day apart", () => {
  const drive = ["1号车", null, "崔毅", "县政府", null, null, null, null, 6]
  const tables = sheet([HEAD, ["2027-03-09", ...drive], ["2027-03-09", ...drive]], {
    merges: [{ row: 1, column: 0, rows: 2, columns: 1 }],
  })
  const writes = readTrips(tables).writes.trips
  expect(writes.map(({ day }) => day)).toEqual(["2027-03-09", "2027-03-09"])
  expect(new Set(writes.map(({ originKey }) => originKey)).size).toBe(2)
})

const tripsOf = ({ writes }) =>
  writes.trips.map(({ vehicleId, record: { outAt, inAt, statedFen, extraFen } }) =>
    [vehicleId, stampOf(outAt, zone), stampOf(inAt, zone), statedFen ?? "tariff", extraFen].join(" "),
  )

it.each([
  ["trips-parking.csv", ["v2 2026-11-03 00:00 2026-11-03 00:00 tariff 4000"]],
  [
    "trips-merged-fee.xlsx",
    ["v2 2026-11-09 00:00 2026-11-09 00:00 tariff 6000", "v2 2026-11-09 00:00 2026-11-09 00:00 tariff 0"],
  ],
  ["trips-days.csv", ["v2 2026-11-16 08:00 2026-11-18 17:00 tariff 0"]],
  ["trips-plate-in-title.xlsx", ["v2 2026-11-23 00:00 2026-11-23 00:00 tariff 0"]],
])("reads %s without a question", async (name, expected) => {
  const read = readTrips(await ledger(name))
  expect([read.open, tripsOf(read)]).toEqual([[], expected])
})

it.each([
  [
    "a plate within the title",
    "浙Z·T9001 2026年11月行车记录\n日期|目的地|里程\n9日|南坪镇|#40",
    "v2 2026-11-09 00:00 2026-11-09 00:00 tariff 0",
  ],
  [
    "a day of return",
    "日期|车辆|行程|返回日期|返回时间|里程\n2026-11-09|1号车|机关—南坪镇—机关|11月11日|7:30|#40",
    "v1 2026-11-09 08:00 2026-11-11 07:30 tariff 0",
  ],
  [
    "a span of days",
    "日期|车辆|目的地|起止时间|里程\n2026-11-09|1号车|南坪镇|11月9日8:00-11月10日17:00|#40",
    "v1 2026-11-09 08:00 2026-11-10 17:00 tariff 0",
  ],
  [
    "days only beside the times",
    "车辆|目的地|出车时间|收车时间|里程\n1号车|南坪镇|2026-11-09 09:00|2026-11-10 10:00|#40",
    "v1 2026-11-09 09:00 2026-11-10 10:00 tariff 0",
  ],
])("reads a register with %s", (_, text, expected) => {
  const read = readTrips([sheetOf(text)])
  expect([read.open, tripsOf(read)]).toEqual([[], [expected]])
})

it("charges a merged fare once, asks about the number 3.10, and reads a sheet for each car", () => {
  const text = "2026年行车记录\n日期|目的地|里程|车费\n#3.1|南坪镇|#40|#200\n#3.1|北塘乡|#30|#200"
  const tables = ["1号车", "2号车"].map((name) =>
    sheetOf(text, { sheet: name, merges: [{ row: 2, column: 3, rows: 2, columns: 1 }] }),
  )
  expect(readTrips(tables).open.map(({ code }) => code)).toEqual(["lost_zero"])
  const { trips } = readTrips(tables, { answers: { "lost_zero:day": "withZero" } }).writes
  expect(trips.map(({ vehicleId, day, record }) => `${vehicleId} ${day} ${record.statedFen}`)).toEqual([
    "v1 2026-03-10 20000",
    "v1 2026-03-10 0",
    "v2 2026-03-10 20000",
    "v2 2026-03-10 0",
  ])
})

it("takes unit and direction from a heading, and never a running number for a distance", async () => {
  const drives = ({ writes }) => writes.map(({ drive }) => [drive.minutes, drive.km])
  expect(drives(readPlaces(await ledger("places-units.csv")))).toEqual([[120, 90]])
  expect(drives(readPlaces([sheetOf("地点|往返里程|车程（往返，小时）\n乙溪镇|#90|#3")]))).toEqual([[90, 45]])
  const tables = [sheetOf("序号|目的地|单程公里\n#1|南坪镇|#24\n#2|北塘乡|#10\n|合  计|#34")]
  expect(readPlaces(tables).open.map(({ code }) => code)).toEqual(["car_speed"])
  expect(drives(readPlaces(tables, { answers: { car_speed: "40" } }))).toEqual([
    [36, 24],
    [15, 10],
  ])
})

it("refuses two drivers in a cell, takes 无固定 for none, and reads a driver below the cars", async () => {
  const read = readFleet(await ledger("vehicles-two-drivers.xlsx"))
  expect([read.open, errorsOf(read)]).toEqual([[], ["car_one_driver", ""]])
  expect(read.writes).toMatchObject([{ vehicle: { plate: "浙Z·T9003", seats: 4 }, driver: null }])
  expect(readFleet(await ledger("base-vehicle.csv")).writes).toMatchObject([{ vehicle: { kind: "SEDAN", seats: 4 } }])
  const { writes } = readFleet([
    sheetOf("车辆|乘客座位|当前里程（万公里）|司机\n1号车|#4|#12.5|贺志刚\n|||吴一凡\n合  计|#4"),
  ])
  expect(writes.map(({ vehicle, driver }) => [vehicle?.odometerKm, driver.name])).toEqual([
    [125_000, "贺志刚"],
    [undefined, "吴一凡"],
  ])
})
