import { FLEET } from "@/lib/cars/car-accounts/rules/import/fleet-list"
import { PLACES, planPlaces } from "@/lib/cars/car-accounts/rules/import/places"
import { planTrips } from "@/lib/cars/car-accounts/rules/import/trips"
import { TRIPS, VehicleNames } from "@/lib/cars/car-accounts/rules/import/trips-list"
import { planVehicles } from "@/lib/cars/car-accounts/rules/import/vehicles"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { readSheets } from "../read"

const days = () => ({ today: "2027-04-01", when: whenReader() })

export const readFleet = (tables: Table[], { office = {}, ...options } = {}) =>
  readSheets(FLEET, days(), tables, {
    ...options,
    judge: (rows) => planVehicles(rows, { vehicles: [], drivers: [], persons: [], ...office }),
  })

export const readPlaces = (tables: Table[], { baseName = "机关", ...options } = {}) =>
  readSheets(PLACES, null, tables, {
    ...options,
    judge: (rows) => planPlaces(rows, { places: [], distances: [], baseName }),
  })

export function readTrips(tables: Table[], { office: own = {}, ...options } = {}) {
  const vehicles = new VehicleNames([
    { id: "v1", name: "1号车", plate: "云A12345" },
    { id: "v2", name: "2号车", plate: "浙Z·T9001" },
  ])
  const context = { ...days(), vehicles, recent: {} }
  const persons = ["崔毅", "高远"].map((name) => ({ id: name, name, phone: "", belongs: [], label: name }))
  const office = {
    zone: "Asia/Shanghai",
    baseName: "机关",
    places: [],
    drivers: [{ id: "d1", personId: "p1", name: "贺志刚", phone: "" }],
    payers: [],
    trips: [],
  }
  return readSheets(TRIPS, context, tables, {
    ...options,
    judge: (rows) => planTrips(rows, { ...context, ...office, persons, ...own }),
  })
}

const TOWNS = ["南坪镇", "北塘乡", "东山镇", "河西街道", "市人大", "乙溪镇", "火车站", "青禾宾馆"]
const dayOf = (pick): string => `2026-0${3 + pick(5)}-${["01", "03", "10", "20", "25"][pick(5)]}`

export const CARS = [
  {
    title: "Vehicles and drivers",
    list: FLEET,
    read: readFleet,
    stored: ({ writes }) => writes,
    gone: "已报废",
    clean: (row: number, pick) => ({
      vehicle: `${row + 1}号车`,
      plate: `云A1234${row}`,
      kind: ["轿车", "商务车"][pick(2)],
      passengers: String(4 + pick(3)),
      odometer: String(1000 + pick(9000)),
      inspectionUntil: dayOf(pick),
      driver: ["贺志刚", "吴一凡", "无固定"][pick(3)],
      licence: "C1",
      排量: ["1.8T", "2.0L"][pick(2)],
    }),
  },
  {
    title: "Places of the cars",
    list: PLACES,
    read: readPlaces,
    stored: ({ writes }) => writes,
    gone: "已撤销",
    clean: (row: number, pick) => ({
      place: TOWNS[row],
      minutes: String(10 + pick(90)),
      km: String(5 + pick(60)),
      far: ["是", "否"][pick(2)],
      路况: ["山路", "国道"][pick(2)],
    }),
  },
  {
    title: "Trips",
    list: TRIPS,
    read: readTrips,
    stored: ({ writes }) => writes.trips,
    gone: "已取消",
    clean: (row: number, pick) => ({
      day: dayOf(pick),
      vehicle: ["1号车", "2号车"][pick(2)],
      riders: ["崔毅", "崔毅、高远"][pick(2)],
      to: TOWNS[pick(3)],
      outKm: String(1000 + row * 100),
      inKm: String(1050 + row * 100),
      extra: String(10 + pick(50)),
      天气: ["晴", "雨"][pick(2)],
    }),
  },
]
