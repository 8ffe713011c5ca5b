import { expect, it } from "vitest"
import type { ImportedList } from "@/lib/cars/car-accounts/rules/import/fields"
import { planPlaces } from "@/lib/cars/car-accounts/rules/import/places"
import { rowsOfFile } from "@/lib/cars/car-accounts/rules/import/sheets"
import { planTrips, type TripsSituation } from "@/lib/cars/car-accounts/rules/import/trips"
import { planVehicles } from "@/lib/cars/car-accounts/rules/import/vehicles"
import type { Cell, Table } from "@/lib/kernel/sheets/sheet"
import { stampOf } from "@/lib/kernel/zoned"

const read = (list: ImportedList, rows: Cell[][], more: Partial<Table> = {}) =>
  rowsOfFile(list, [{ sheet: "Sheet1", rows, ...more }], null)
const errorsOf = ({ rows }: { rows: readonly { problems: readonly { code: string; severity: string }[] }[] }) =>
  rows.map(({ problems }) =>
    problems
      .filter(({ severity }) => severity === "error")
      .map(({ code }) => code)
      .join(),
  )

it("reads a list of cars with a title, a sum and the office's own headings", () => {
  const { rows, skipped } = read("vehicles", [
    ["县人大机关公务用车一览表"],
    ["序号", "车牌号码", "品牌型号", "核载\n人数", "年检到期", "保险到期", "驾驶员", "联系电话", "准驾车型"],
    [1, "云Ａ·12345", "帕萨特", "5人", "2027年5月", "2027.6.30", "贺志刚", 13900000001, "A1A2"],
    [2, "云A23456", "别克GL8", 7, 46500, "—", "吴一凡", "139 0000 0002", "c1"],
    [3, "云A 12345", "轿车", 5],
    [4, "云A99999", "轿车", "五六个"],
    [5, "云A88888", "轿车", 5, "2027-02-30"],
    [null, "合计", null, 22],
  ])
  const plan = planVehicles(rows, { vehicles: [], drivers: [], persons: [] })
  expect(errorsOf(plan)).toEqual(["", "", "car_row_twice", "car_number_unreadable", "day_unreadable"])
  expect(skipped).toHaveLength(1)
  expect(plan.writes).toMatchObject([
    {
      vehicle: {
        plate: "云A·12345",
        kind: "SEDAN",
        seats: 4,
        note: "帕萨特",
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
  const { rows } = read("places", [
    ["目的地", "简称", "单程时间", "距离（公里）", "起点"],
    ["南坪镇政府", "南坪", "40分钟", "24 公里"],
    ["市人大", null, "1小时15分钟", 86.5],
    ["市人大", null, 50, 60, "南坪"],
    ["北塘乡", null, 30],
    ["南坪", null, 45, 24],
  ])
  const plan = planPlaces(rows, { places: [], distances: [], baseName: "机关" })
  expect(errorsOf(plan)).toEqual(["", "", "", "car_drive_half", "car_row_twice"])
  expect(plan.writes.map(({ place, drive }) => [drive?.from, place.name, drive?.minutes, drive?.kilometres])).toEqual([
    ["机关", "南坪镇政府", 40, 24],
    ["机关", "市人大", 75, 86.5],
    ["南坪镇政府", "市人大", 50, 60],
  ])
})

const zone = "Asia/Shanghai"
const OFFICE = {
  zone,
  now: new Date("2027-04-01T00:00Z"),
  baseName: "机关",
  places: [],
  vehicles: [{ id: "v1", name: "1号车", plate: "云A12345" }],
  drivers: [{ id: "d1", name: "贺志刚" }],
  persons: ["崔毅", "高远"].map((name) => ({ id: name, name, phone: "" })),
  payers: [],
  trips: [],
} as unknown as TripsSituation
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
  [["2027-05-09", "1号车", null, "崔毅", "南坪镇", null, null, 1000, 1048], "car_day_ahead"],
  [["2027-03-09", "1号车", null, "崔毅", "南坪镇"], "car_distance_missing"],
  [["2027-03-09", "1号车", null, "崔毅", "南坪镇", "早些时候", null, 1000, 1048], "time_unreadable"],
])("reads the trip %j as %s", (cells, expected) => {
  const plan = planTrips(read("trips", [["2027年3月行车登记表"], HEAD, cells]).rows, OFFICE)
  const [written] = plan.writes.map(({ record: { outAt, inAt, inKm, statedMetres }, riderIds }) =>
    [stampOf(outAt, zone), inAt && stampOf(inAt, zone), riderIds, inKm ?? statedMetres].join(" "),
  )
  expect(written ?? errorsOf(plan)[0]).toBe(expected)
})

it("takes a merged day for each of its rows, and keeps two like drives of a day apart", () => {
  const drive = ["1号车", null, "崔毅", "县政府", null, null, null, null, 6]
  const { rows } = read("trips", [HEAD, ["2027-03-09", ...drive], [null, ...drive]], {
    merges: [{ row: 1, column: 0, rows: 2, columns: 1 }],
  })
  const { writes } = planTrips(rows, OFFICE)
  expect(writes.map(({ day }) => day)).toEqual(["2027-03-09", "2027-03-09"])
  expect(new Set(writes.map(({ originKey }) => originKey)).size).toBe(2)
})
