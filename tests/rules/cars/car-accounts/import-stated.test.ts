import { expect, test } from "vitest"
import { hasTimes } from "@/lib/cars/car-accounts/rules/sheet"
import { vehicleTitle } from "@/lib/cars/cars/rules/vehicle-title"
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
  expect(read.rows.map(({ cells }) => cells[3])).toMatchObject([{ shown: ["08:00–18:00"] }, ""])
  expect(read.writes.trips.map((trip) => hasTimes(trip, "Asia/Shanghai"))).toEqual([true, false])
  expect(stated(read)).toEqual(["given", "car_day_parts"])
  expect(read.preview.notes).toEqual([{ code: "car_no_time", data: { count: 1 } }])
})

test("make and mileage are known, and both readings of seats are stated", () => {
  const read = readFleet([
    sheetOf("车牌号|厂牌型号|座位数|已行驶（万公里）\n云A10001|帕萨特|5|12.6\n云A10002|考斯特|19|3"),
  ])
  expect(read.writes.map(({ vehicle }) => vehicle)).toMatchObject([
    { seats: 4, odometerKm: 126_000, keptColumns: [{ heading: "品牌型号", text: "帕萨特" }] },
    { seats: 19, kind: "MINIBUS" },
  ])
  expect(stated(read)).toEqual(["car_seats", "car_other_seats"])
})

test("that a round trip is halved is stated, and can be changed", () => {
  const sheet = sheetOf("目的地|往返里程|单程用时\n南坪镇|48|30")
  expect(stated(readPlaces([sheet]))).toEqual(["car_round_trip"])
  expect(readPlaces([sheet], { answers: { "car_round_trip:km": "no" } }).writes[0].drive.km).toBe(48)
})

const NAMESAKES = ["13900000001", "13900000002"].map((phone, at) => {
  return { id: `d${at}`, personId: `p${at}`, name: "贺志刚", phone, licence: "C1", keptColumns: [] }
})

test("a question about namesakes shows their unit and the end of their numbers", () => {
  const persons = [{ id: "p0", name: "贺志刚", phone: "13900000001", belongs: ["机关车队"], label: "" }]
  const office = { drivers: NAMESAKES, persons }
  for (const { open } of [
    readFleet([sheetOf("车牌号|乘客座位|司机\n云A10001|4|贺志刚")], { office }),
    readTrips([sheetOf("日期|车号|去向|公里数|司机\n2026-10-12|1号车|南坪镇|50|贺志刚")], { office }),
  ])
    expect(open[0].options.slice(0, 2).map(({ label }) => label)).toEqual(["贺志刚 机关车队 …0001", "贺志刚 …0002"])
})

test("what stands behind the driver of a trip is kept, and a number tells namesakes apart", () => {
  const sheet = sheetOf("日期|车号|去向|公里数|司机\n2026-10-12|1号车|南坪镇|50|贺志刚（代班）139 0000 0002")
  const [{ driverId, record }] = readTrips([sheet], { office: { drivers: NAMESAKES } }).writes.trips
  expect([driverId, record.keptColumns.map(({ text }) => text).sort()]).toEqual(["d1", ["139 0000 0002", "代班"]])
})

test.each([
  ["云A10001|19|贺志刚|B1", ["car_licence_low"]],
  ["云A10001|19|贺志刚|A1", []],
  ["云A10001|19|贺志刚|\n云A10002|4|贺志刚|A1", []],
])("a licence that does not suffice for the vehicle is named: %j", (lines, warnings) => {
  const { problems } = readFleet([sheetOf(`车牌号|乘客座位|司机|准驾车型\n${lines}`)])
  expect(problems.filter((code) => code.startsWith("car_licence"))).toEqual(warnings)
})

test.each(["云A10001|19|贺志刚", "云A10002|4|贺志刚\n云A10001|19|贺志刚"])(
  "the licence of a bus's driver is asked for, and that of a car's driver is stated: %j",
  (lines) => {
    const sheets = [sheetOf(`车牌号|乘客座位|司机\n${lines}\n云A10003|4|吴一凡`)]
    const { open, writes } = readFleet(sheets)
    expect(open).toMatchObject([{ code: "car_licence", data: { name: "贺志刚" } }])
    expect(writes.map(({ driver }) => `${driver.name} ${driver.licence}`)).toEqual(["吴一凡 C1"])
    const asked = readFleet(sheets).preview.questions.filter(({ code }) => code === "car_licence")
    const answers = { [asked[0].key]: "A1", [asked[1].key]: "B1" }
    const answered = readFleet(sheets, { answers }).writes.map(({ driver }) => `${driver.name} ${driver.licence}`)
    expect([...new Set(answered)]).toEqual(["贺志刚 A1", "吴一凡 B1"])
  },
)

test("small readings with a fraction are asked about once, and whole ones beside them follow", () => {
  const sheet = sheetOf("车牌号|乘客座位|当前里程\n云A10001|4|#8\n云A10002|4|#12.6\n云A10003|4|#45210.5")
  const readings = (answer: string) =>
    readFleet([sheet], { answers: { car_odometer: answer } }).writes.map(({ vehicle }) => vehicle.odometerKm)
  expect(readFleet([sheet]).open).toMatchObject([{ key: "car_odometer", count: 2 }])
  expect(readings("tenThousandKm")).toEqual([80_000, 126_000, 45_210])
  expect(readings("km")).toEqual([8, 12, 45_210])
  const trips = sheetOf("日期|车号|去向|出车里程|收车里程\n2026-10-12|1号车|南坪镇|12.6|12.605")
  expect(readTrips([trips]).open).toMatchObject([{ key: "car_odometer" }])
  const { writes } = readTrips([trips], { answers: { car_odometer: "tenThousandKm" } })
  expect(writes.trips[0].record).toMatchObject({ outKm: 126_000, inKm: 126_050 })
})

test.each([
  ["当前里程", "12.6万", 126_000],
  ["当前里程（万km）", "12.6", 126_000],
  ["当前里程（公里）", "12.6", 12],
  ["当前里程", "12", 12],
])("under %s, %s is %i km without a question", (heading, text, km) => {
  const { writes, open } = readFleet([sheetOf(`车牌号|乘客座位|${heading}\n云A10001|4|${text}`)])
  expect([open, writes[0].vehicle.odometerKm]).toEqual([[], km])
})

const readingsUnder = (group: string, pair: string, first = 30_200) =>
  sheetOf(`日期|车号|去向|${group}||公里\n|||${pair}\n2026-10-12|1号车|南坪镇|#${first}|#${first + 40}|40`)

test.each([
  ["里程表读数", "出|回"],
  ["里程表读数（公里）", "起|止"],
  ["公里数", "始|终"],
  ["仪表里程", "出车前|收车后"],
])("under %s, %s are the readings", (group, pair) => {
  const { writes, open } = readTrips([readingsUnder(group, pair)])
  expect(open).toEqual([])
  expect(writes.trips[0].record).toMatchObject({ outKm: 30_200, inKm: 30_240, keptColumns: [] })
})

test.each([
  ["里程表读数", 900],
  ["车辆仪表", 30_200],
])("another pair under %s is asked about", (group, first) => {
  const answers = {}
  const read = () => readTrips([readingsUnder(group, "上次|本趟", first)], { answers })
  for (const field of ["outKm", "inKm"]) answers[read().open[0].key] = field
  expect(read().writes.trips[0].record).toMatchObject({ outKm: first, inKm: first + 40 })
})

test("that kept fuel is no cost of the car is said", () => {
  const { preview } = readTrips([sheetOf("日期|车号|去向|公里数|加油|天气\n2026-10-12|1号车|南坪镇|50|320|晴")])
  expect(preview.notes).toContainEqual({ code: "car_costs_kept", data: { headings: "加油" } })
})

test("name and phone under 驾驶人员 are the driver's", () => {
  const { writes, open } = readFleet([
    sheetOf("车牌号|乘客座位|驾驶人员||备注\n||姓名|手机\n云A10001|4|贺志刚|13900000001"),
  ])
  expect(open).toEqual([])
  expect(writes[0].driver).toMatchObject({ name: "贺志刚", phone: "13900000001" })
})

test("an office without a base is asked for it once, unless the file names the starts", () => {
  const sheet = sheetOf("地点|车程|里程\n南坪镇|40|24\n北塘乡|30|18")
  expect(readPlaces([sheet], { baseName: null }).open).toMatchObject([{ key: "car_base_name", count: 2 }])
  const answers = { car_base_name: `=${"院".repeat(61)}` }
  expect(readPlaces([sheet], { baseName: null, answers }).problems).toEqual(["too_long", "too_long"])
  expect(readPlaces([sheetOf("起点|地点|车程|里程\n县城|南坪镇|40|24")], { baseName: null }).open).toEqual([])
})

test("a vehicle that is named by its plate has it once", () => {
  const titles = ["1号车", "云a12345"].map((name) => vehicleTitle({ name, plate: "云A12345" }))
  expect(titles).toEqual(["1号车 云A12345", "云a12345"])
})
