import { expect, test } from "vitest"
import { stampOf } from "@/lib/kernel/zoned"
import { readFleet, readPlaces, readTrips } from "@/tests/support/imports/lists/cars"
import { sheetOf } from "@/tests/support/imports/read"

const stated = ({ preview }) => preview.questions.filter(({ by }) => by === "assumption").map(({ code }) => code)

const STORED = {
  id: "t1",
  ticket: "",
  state: "DONE",
  day: "2026-12-01",
  vehicle: { id: "v1", name: "1号车" },
  driver: { id: "d1", name: "贺志刚" },
  stops: [
    { kind: "PICK_UP", leg: "OUT", place: "机关" },
    { kind: "DROP_OFF", leg: "OUT", place: "市人大" },
  ],
  rides: [
    {
      who: "崔毅",
      riderIds: ["崔毅"],
      purpose: "开会",
      originKey: "",
      payer: { kind: "person", id: "崔毅", name: "崔毅" },
    },
  ],
  record: {
    outAt: new Date("2026-12-01T08:00+08:00"),
    inAt: new Date("2026-12-01T17:30+08:00"),
    outKm: 900,
    inKm: 992,
    statedMetres: null,
    statedFen: null,
    extraFen: 3000,
  },
  entries: [{ fen: -16_800 }],
  keptColumns: [],
}
const ROW = {
  日期: "2026-12-01",
  车号: "1号车",
  司机: "贺志刚",
  乘车人: "崔毅",
  事由: "开会",
  出发地: "机关",
  目的地: "市人大",
  出车时间: "8:00",
  收车时间: "17:30",
  出车里程: "900",
  收车里程: "992",
  车费: "138",
  过路费: "30",
  承担方: "本人",
}

function again(cells: object, trip: object = {}) {
  const row = { ...ROW, ...cells }
  const drivers = ["贺志刚", "吴一凡"].map((name, at) => ({ id: `d${at + 1}`, personId: name, name, phone: "" }))
  const office = { drivers, trips: [{ ...STORED, ...trip }] }
  const { rows, writes } = readTrips([sheetOf(`${Object.keys(row).join("|")}\n${Object.values(row).join("|")}`)], {
    office,
  })
  expect(writes.trips).toEqual([])
  const problems = rows[0].problems ?? []
  return [rows[0].status, ...problems.map(({ field, code, data }) => (field ? `${field} ${data?.value ?? ""}` : code))]
}

test("a trip is unchanged if all that its row says is stored, and a blank cell says nothing", () => {
  expect(again({})).toEqual(["unchanged"])
  expect(again({ 司机: "", 乘车人: "", 过路费: "", 出车时间: "", 收车时间: "" })).toEqual(["unchanged"])
  expect(again({ 单号: "2026-0001" }, { ticket: "2026-0001" })).toEqual(["unchanged"])
})

test.each([
  [{ 过路费: "45" }, "extra 30", "car_recorded_otherwise"],
  [{ 车费: "100" }, "fare 138", "car_recorded_otherwise"],
  [{ 司机: "吴一凡" }, "driver 贺志刚", "car_recorded_otherwise"],
  [{ 司机: "自驾" }, "driver 贺志刚", "car_recorded_otherwise"],
  [{ 事由: "调研" }, "purpose 开会", "car_recorded_otherwise"],
  [{ 承担方: "机关" }, "payer 崔毅", "car_recorded_otherwise"],
  [{ 出车时间: "9:00" }, "outAt 08:00", "car_recorded_otherwise"],
  [{ 收车时间: "18:00" }, "inAt 17:30", "car_recorded_otherwise"],
  [{ 日期: "2026.12.1-12.2" }, "inDay 2026-12-01", "car_recorded_otherwise"],
  [{ 收车里程: "995" }, "inKm 992", "car_recorded_otherwise"],
  [{ 乘车人: "崔毅、高远" }, "riders 崔毅", "car_recorded_fixed"],
  [{ 目的地: "南坪镇" }, "to 市人大", "car_recorded_fixed"],
  [{ 出发地: "火车站" }, "from 机关", "car_recorded_fixed"],
])("a stored trip with %j is named with what is stored, also by its slip", (cells, stored, advice) => {
  expect(again(cells)).toEqual(["skipped", stored, advice])
  expect(again({ ...cells, 单号: "2026-0001" }, { ticket: "2026-0001" })).toEqual(["skipped", stored, advice])
})

test("a stored trip renews its kept columns beside a warning, and is named when its row is cancelled", () => {
  expect(again({ 过路费: "45", 天气: "雨" })).toEqual(["update", "extra 30", "car_recorded_otherwise"])
  expect(again({ 状态: "已取消" })).toEqual(["skipped", "row_gone", "car_recorded_gone"])
})

const CAR = {
  id: "v1",
  name: "1号车",
  plate: "云A10001",
  kind: "SEDAN",
  seats: 4,
  licence: "C1",
  driverId: "d1",
  odometerKm: null,
  mileage: null,
  keptColumns: [{ heading: "厂牌型号", text: "帕萨特" }],
}
const fleetAgain = (text: string) =>
  readFleet([sheetOf(text)], {
    office: {
      vehicles: [CAR],
      drivers: [{ id: "d1", personId: "p1", name: "贺志刚", phone: "", licence: "C1", keptColumns: [] }],
    },
  })

test.each([
  ["车辆|车牌号\n3号车|云A10001", { vehicle: { vehicleId: "v1", name: "3号车" } }],
  ["车牌号|司机\n云A10001|无固定", { vehicle: { vehicleId: "v1", driverId: "" } }],
  ["司机|备注\n贺志刚|借调", { driver: { keptColumns: [{ heading: "备注", text: "借调" }] } }],
])("%j changes the fleet", (text, write) => {
  expect(fleetAgain(text)).toMatchObject({ rows: [{ status: "update" }], writes: [write] })
})

test("a plate as the name and a make under another heading change nothing, and a number without a driver is named", () => {
  expect(fleetAgain("车号|品牌型号\n云A10001|帕萨特").rows).toMatchObject([{ status: "unchanged" }])
  expect(fleetAgain("车牌号|司机|电话\n云A10001||13900000001").problems).toEqual(["car_without_owner"])
})

test("groups of columns about car and driver ask nothing, and a short number is kept", () => {
  const text = `车辆情况|||驾驶员情况||
号牌号码|厂牌型号|核载|姓名|联系方式|准驾车型
云A10002|迈腾|5人|宫海涛|13955552003（短号6203）|C1
云A10003|迈腾|5人|屈保国|短号6204|C1`
  const read = readFleet([sheetOf(text, { merges: [0, 3].map((column) => ({ row: 0, column, rows: 1, columns: 3 })) })])
  expect(read.open).toEqual([])
  expect(read.writes).toMatchObject([
    {
      vehicle: { keptColumns: [{ heading: "品牌型号", text: "迈腾" }] },
      driver: { name: "宫海涛", phone: "13955552003", keptColumns: [{ heading: "其他电话", text: "6203" }] },
    },
    { driver: { phone: "", keptColumns: [{ heading: "其他电话", text: "6204" }] } },
  ])
  expect(readFleet([sheetOf("车辆|核载|司机\n2号车|5|宫海涛 13955552003（短号6203）")]).writes).toMatchObject([
    { vehicle: { keptColumns: [{ text: "短号6203" }] }, driver: { name: "宫海涛", phone: "13955552003" } },
  ])
})

test.each([
  "日期|车号|去向|公里数|费用（元）||\n||||过桥过路|停车|加油",
  "日期|车号|去向|公里数|费用||\n||||高速|停车费|燃油",
  "日期|车号|去向|公里数|过路、过桥费|停车费用|加油金额",
])("tolls and parking add up, and fuel is kept: %j", (head) => {
  const merges = [0, 1, 2, 3].map((column) => ({ row: 0, column, rows: 2, columns: 1 }))
  const more = head.includes("\n") ? { merges: [...merges, { row: 0, column: 4, rows: 1, columns: 3 }] } : {}
  const { open, writes } = readTrips([sheetOf(`${head}\n2026-11-10|1号车|省人大|#422|#190|#15|#300`, more)])
  expect(open).toEqual([])
  expect(writes.trips[0].record).toMatchObject({ extraFen: 20_500, statedFen: null, keptColumns: [{ text: "300" }] })
})

test.each([
  ["11.24-11.25|8:00-17:00", "2026-11-24 08:00 2026-11-25 17:00"],
  ["11月24日至26日|14:00-11:00", "2026-11-24 14:00 2026-11-26 11:00"],
  ["24-25日|", "2026-11-24 00:00 2026-11-25 00:00"],
  ["24-25|全天", "2026-11-24 08:00 2026-11-25 18:00"],
  ["11.24、11.25|下午2:30-5:00", "2026-11-24 14:30 2026-11-25 17:00"],
  ["2026.12.31-1.1|", "2026-12-31 00:00 2027-01-01 00:00"],
  ["11月24日8:00-11月25日17:00|", "2026-11-24 08:00 2026-11-25 17:00"],
  ["11.24、11.27|", "day_unreadable"],
  ["11.25-11.24|", "day_unreadable"],
])("a trip of %s is %s", (cells, expected) => {
  const text = `2026年11月行车记录\n车号|去向|公里数|日期|起止时间\n1号车|南坪镇|50|${cells}\n1号车|南坪镇|50|11月2日|9:00-10:00`
  const { writes, problems } = readTrips([sheetOf(text)])
  const [{ record }] = writes.trips
  const span = [record.outAt, record.inAt].map((at) => stampOf(at, "Asia/Shanghai")).join(" ")
  expect(writes.trips.length === 2 ? span : problems[0]).toBe(expected)
})

function routes(written: string[], answers = {}) {
  const places = ["县人大机关", "青禾宾馆"].map((name) => ({ name, otherNames: [] }))
  const lines = written.map((route, at) => `2026-11-1${at}|1号车|${route}|50`)
  const office = { baseName: "县人大机关", places }
  const read = readTrips([sheetOf(`日期|车号|行驶路线|公里数\n${lines.join("\n")}`)], { office, answers })
  return [...read.writes.trips.map(({ from, to }) => `${from}>${to}`), ...stated(read)]
}

test("机关 and the ends of a round trip are the base, which is stated and can be changed", () => {
  expect(routes(["机关—省人大—机关"])).toEqual(["县人大机关>省人大", "car_base"])
  expect(routes(["县人大机关—省人大—本单位"])).toEqual(["县人大机关>省人大", "car_base"])
  expect(routes(["大院—省人大—大院", "机场—大院"])).toEqual(["县人大机关>省人大", "机场>县人大机关", "car_base"])
  expect(routes(["机关—省人大—机关"], { "car_base:机关": "no" })).toEqual(["机关>省人大"])
  expect(routes(["青禾宾馆—会场—青禾宾馆"])).toEqual(["青禾宾馆>会场"])
  expect(routes(["县人大机关—党校—县人大机关", "党校—会场—党校"])).toEqual(["县人大机关>党校", "党校>会场"])
  const read = readPlaces([sheetOf("起点|目的地|车程|里程\n本单位|南坪镇|40|24")])
  expect([read.writes[0].drive.from, ...stated(read)]).toEqual(["机关", "car_base"])
})
