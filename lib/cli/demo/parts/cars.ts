import { carRuleInput, placeInput, vehicleInput } from "@/lib/cars/cars/schema/fleet"
import type { RequestShape } from "@/lib/cars/cars/schema/request"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { saveDriver, saveVehicle } from "@/lib/cars/cars/store/fleet"
import { saveCarRule } from "@/lib/cars/cars/store/keep-fleet"
import { saveDistance, savePlace } from "@/lib/cars/cars/store/places"
import { makeRequest } from "@/lib/cars/cars/store/requests"
import { workingDay } from "@/lib/core/office/rules/working-day"
import { type Actor, THE_PROGRAM } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { db, inTransaction } from "@/lib/platform/db"
import { at, workingDayAfter } from "../days"
import { must } from "../must"
import { type DemoOffice, listedIn } from "../office"
import { COMMITTEE_ROOM } from "./premises"

const BASE = "县人大机关"
/** Minutes and kilometres from the base. */
const PLACES = {
  县政府: [10, 4],
  县人民医院: [8, 3],
  开发区: [15, 9],
  高铁站: [25, 18],
  东山镇: [30, 20],
  西河镇: [35, 24],
  南坪镇: [35, 27],
  北塘乡: [40, 30],
  市人大: [50, 45],
} as const
type PlaceName = keyof typeof PLACES | typeof BASE
const CARS = [
  { name: "1号车", plate: "浙A·30001", kind: "SEDAN", seats: 4, driver: "贺志刚", onCall: true },
  { name: "2号车", plate: "浙A·30002", kind: "SEDAN", seats: 4, driver: "吴一凡" },
  { name: "3号车", plate: "浙A·30003", kind: "VAN", seats: 6, driver: "许文彬" },
] as const

/** `leader`: which of the eight. `guests`: so many of a visiting group ride too. */
type Row = {
  leader?: number
  guests?: number
  time: string
  from?: PlaceName
  to: PlaceName
  purpose: string
  back?: string
  waits?: true
  essential?: true
}

/** Fourteen requests for three cars. In the afternoon four want a car that waits, so one of them cannot be served as it is asked. */
const REQUESTS: readonly Row[] = [
  { leader: 0, time: "07:30", to: "高铁站", purpose: "赴省里开会" },
  { leader: 7, time: "08:10", to: "县政府", purpose: "列席常务会议" },
  { leader: 1, time: "08:40", to: "开发区", back: "10:00", purpose: "走访企业" },
  { leader: 3, time: "08:45", to: "东山镇", back: "11:00", purpose: "走访代表" },
  { leader: 6, time: "08:45", to: "西河镇", back: "10:50", purpose: "执法检查" },
  { leader: 4, time: "09:00", to: "县人民医院", purpose: "看望住院代表" },
  { leader: 5, time: "10:15", to: "县政府", back: "11:50", purpose: "预算审查" },
  { guests: 4, time: "11:10", from: "高铁站", to: BASE, purpose: "接站", essential: true },
  { leader: 1, time: "12:20", to: "县政府", purpose: "协调会" },
  { leader: 2, time: "13:10", to: "市人大", back: "16:50", waits: true, purpose: "开会" },
  { leader: 7, guests: 4, time: "13:25", to: "北塘乡", back: "16:20", waits: true, purpose: "陪同调研" },
  { leader: 5, time: "13:35", to: "南坪镇", back: "17:00", waits: true, purpose: "视察水利工程" },
  { leader: 0, time: "18:30", from: "高铁站", to: BASE, purpose: "会后返回" },
  { leader: 4, time: "14:00", to: "南坪镇", back: "17:00", waits: true, purpose: "接待选民" },
]

function idIn(places: ReadonlyMap<string, string>, name: PlaceName): string {
  const id = places.get(name)
  if (!id) throw new Error(`The demo has no place ${name}.`)
  return id
}

/** Three cars with their drivers, and the places of a county. Returns the ids of the places by name. */
export async function smallFleet(
  today: string,
  dispatcherId = "",
  approverId = "",
): Promise<ReadonlyMap<string, string>> {
  const actor = THE_PROGRAM
  const room = await db().room.findFirst({ where: { name: COMMITTEE_ROOM } })
  const base = placeInput.parse({ name: BASE, otherNames: ["机关"], venueId: room?.venueId })
  const { placeId: baseId } = must("base", await inTransaction((tx) => savePlace(tx, actor, base)))
  must("rule", await saveCarRule(actor, carRuleInput.parse({ baseId, dispatcherId, approverId })))
  const made = await inTransaction(async (tx) => {
    const ids = new Map([[BASE, baseId]])
    for (const [name, [minutes, kilometres]] of Object.entries(PLACES)) {
      const place = placeInput.parse({ name, minutes, kilometres, far: name === "市人大" })
      ids.set(name, must(name, await savePlace(tx, actor, place)).placeId)
    }
    const ends = { fromId: idIn(ids, "东山镇"), toId: idIn(ids, "西河镇") }
    must("distance", await saveDistance(tx, actor, { ...ends, minutes: 10, kilometres: 6 }))
    for (const [index, { driver: name, ...car }] of CARS.entries()) {
      const person = await tx.person.create({
        data: { name, unit: "县人大常委会", post: "驾驶员", phone: `1000001900${index}` },
      })
      const licence = { licence: "C1", licenceUntil: dayAfter(today, 900), hired: false, retired: false } as const
      const { driverId } = must(name, await saveDriver(tx, actor, { ...licence, personId: person.id }))
      const papers = { inspectionUntil: dayAfter(today, 120 + 60 * index), insuranceUntil: dayAfter(today, 200) }
      must(car.name, await saveVehicle(tx, actor, vehicleInput.parse({ ...car, ...papers, driverId })))
    }
    return accept(ids)
  })
  return must("fleet", made)
}

/** The fourteen requests of eight leaders on a day. Returns their ids. */
export async function busyDay(
  actor: Actor,
  day: string,
  places: ReadonlyMap<string, string>,
  leaderIds: readonly string[],
): Promise<string[]> {
  const made = await inTransaction(async (tx) => {
    const ids: string[] = []
    for (const { leader, guests = 0, time, from = BASE, to, purpose, back, waits, essential } of REQUESTS) {
      const riderIds = leader === undefined ? [] : leaderIds.slice(leader, leader + 1)
      const shape: RequestShape = waits ? "WAIT" : back ? "RETURN" : "ONE_WAY"
      const journey = { fromId: idIn(places, from), toId: idIn(places, to), shape, purpose }
      const times = { at: toMinutes(at(day, time)), backAt: back ? toMinutes(at(day, back)) : null }
      const riders = { riderIds, groupName: guests > 0 ? "调研组" : "", groupCount: guests }
      const payer = riderIds.map((id) => ({ kind: "person" as const, id }))[0] ?? null
      const input = { originKind: "form", ...journey, ...times, ...riders, payer, essential }
      ids.push(must(purpose, await makeRequest(tx, actor, input, at(dayAfter(day, -1), "16:00"))).requestId)
    }
    return accept(ids)
  })
  return must("requests", made)
}

/** The office's cars. Today is dispatched but for one request; the next working day waits for the dispatcher. */
export async function cars({ organiser, checker, session, today }: DemoOffice): Promise<void> {
  const places = await smallFleet(today, organiser.id, checker.id)
  // The committee's members are in meetings on both days.
  const leaderIds = (await listedIn(session.eventId, "STAFF")).slice(-8).map(({ personId }) => personId)
  await busyDay(organiser, workingDayAfter(today, 1), places, leaderIds)
  if (workingDay(today).reason === "holiday") return
  const served = (await busyDay(organiser, today, places, leaderIds)).slice(0, -1)
  must("dispatch", await inTransaction((tx) => dispatchRequests(tx, organiser, served, at(today, "06:00"))))
}
