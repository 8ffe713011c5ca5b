import { sheetsOf } from "@/lib/cars/car-accounts/queries/sheets"
import { tripSeen } from "@/lib/cars/car-accounts/rules/sheet"
import { expenseInput, grantInput, priceInput } from "@/lib/cars/car-accounts/schema/money"
import { type PastTrip, recordInput } from "@/lib/cars/car-accounts/schema/register"
import { grantAllowances } from "@/lib/cars/car-accounts/store/allowances"
import { setDriverLink } from "@/lib/cars/car-accounts/store/driver-links"
import { saveExpense } from "@/lib/cars/car-accounts/store/expenses"
import { insertPastTrips } from "@/lib/cars/car-accounts/store/past-trips"
import { savePrice } from "@/lib/cars/car-accounts/store/prices"
import { recordTrip } from "@/lib/cars/car-accounts/store/register"
import { mayDispatch } from "@/lib/cars/cars/policy"
import { fleetOf } from "@/lib/cars/cars/queries/fleet"
import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import type { Vehicle } from "@/lib/cars/cars/schema/fleet"
import { withCars } from "@/lib/cars/cars/store/lock"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { dayAfter, isWeekend } from "@/lib/kernel/when/days"
import { DEFAULT_ZONE, instantOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { must } from "../must"
import type { DemoOffice } from "../office"

const DAYS_BACK = 45
const PURPOSES = ["调研", "参加会议", "执法检查", "走访代表", "视察"]

/** Six weeks of trips to the places that have a drive from the base. The first leader rides most. Advances the odometers. */
async function pastTrips(
  today: string,
  cars: readonly Vehicle[],
  leaders: readonly string[],
  odometers: Map<string, number>,
): Promise<PastTrip[]> {
  const { baseId } = await carRuleOf()
  const drives = await db().placeDistance.findMany({
    where: { fromId: baseId ?? "", to: { home: false } },
    include: { from: true, to: true },
    orderBy: [{ metres: "desc" }, { toId: "asc" }],
  })
  const days = Array.from({ length: DAYS_BACK }, (_, at) => dayAfter(today, at - DAYS_BACK - 1)).filter(
    (day) => !isWeekend(day),
  )
  return days
    .flatMap((day) => cars.map((car) => ({ day, car })))
    .filter((_, at) => at % 4 !== 3)
    .map(({ day, car }, at) => {
      const { from, to, metres, minutes } = must("a place", drives[(at * 3) % drives.length])
      const outKm = odometers.get(car.id) ?? 0
      const inKm = outKm + Math.round(metres / 500) + (at % 3)
      odometers.set(car.id, inKm)
      const outAt = must("a morning", instantOf(day, at % 2 ? "08:30" : "09:00", DEFAULT_ZONE) ?? undefined)
      const inAt = new Date(+outAt + (2 * minutes + 120) * 60_000)
      const riders = [at % 5 === 0 ? 0 : at % leaders.length, ...(at % 7 === 0 ? [(at + 1) % leaders.length] : [])]
      return {
        day,
        vehicleId: car.id,
        driverId: car.driverId,
        from: from.name,
        to: to.name,
        riderIds: leaders.filter((_, leader) => riders.includes(leader)),
        groupName: "",
        purpose: PURPOSES[at % PURPOSES.length] ?? "",
        payer: "riders",
        originKey: "",
        record: { outAt, inAt, outKm, inKm, statedMetres: null, statedFen: null, extraFen: metres > 40_000 ? 3000 : 0 },
      }
    })
}

/** Records the dispatched trips that are over. */
async function finishTrips(keeper: Actor, now: Date, odometers: Map<string, number>): Promise<void> {
  for (const trip of await sheetsOf(db(), { state: "PLANNED" })) {
    const outKm = odometers.get(trip.vehicle.id)
    if (trip.to > toMinutes(now) || outKm === undefined) continue
    const inKm = outKm + Math.round(trip.plannedMetres / 1000) + 1
    odometers.set(trip.vehicle.id, inKm)
    const input = recordInput.parse({ tripId: trip.id, seen: tripSeen(trip), outKm: String(outKm), inKm: String(inKm) })
    must("readings", await recordTrip(keeper, input, now))
  }
}

/** A price list, finished trips, allowances for those who pay for their rides, fuel and a repair, and the drivers' links. */
export async function carAccounts({ now, today, users }: DemoOffice): Promise<void> {
  const { dispatcherId } = await carRuleOf()
  const keeper = must(
    "the dispatcher",
    [...users.values()].find(({ id }) => id === dispatcherId) ?? users.get("ADMINISTRATOR"),
  )
  const year = Number(today.slice(0, 4))
  const validFrom = `${year - 1}-01-01`
  must("price", await savePrice(keeper, priceInput.parse({ validFrom, kmFen: "1.5", waitFen: "10" }), now))
  must(
    "price",
    await savePrice(keeper, priceInput.parse({ validFrom, hired: true, tripFen: "120", kmFen: "2.5" }), now),
  )
  const { vehicles, drivers } = await fleetOf()
  const cars = vehicles.filter(({ hired, seats }) => !hired && seats < 9).slice(0, 3)
  const payers = await db().carRequest.findMany({ where: { payerPersonId: { not: null } }, orderBy: { id: "asc" } })
  const leaders = [...new Set(payers.flatMap(({ payerPersonId }) => payerPersonId ?? []))].slice(0, 8)
  const odometers = new Map(cars.map(({ id }, at) => [id, 46_000 + 17_350 * at]))
  const trips = await pastTrips(today, cars, leaders, odometers)
  must("trips", await withCars(keeper, mayDispatch, (tx) => insertPastTrips({ tx, actor: keeper, now }, trips)))
  await finishTrips(keeper, now, odometers)
  for (const granted of new Set([Number(dayAfter(today, -DAYS_BACK).slice(0, 4)), year]))
    must(
      "allowances",
      await grantAllowances(keeper, grantInput.parse({ year: granted, personIds: leaders, fen: "12000" }), now),
    )
  const expenses = cars.flatMap(({ id: vehicleId }, at) => [
    ...[40, 26, 12].map((back) => ({
      vehicleId,
      day: dayAfter(today, -back - at),
      kind: "FUEL",
      fen: "352.8",
      litres: 45,
    })),
    ...(at === 1 ? [{ vehicleId, day: dayAfter(today, -20), kind: "REPAIR", fen: "860", note: "更换刹车片" }] : []),
  ])
  for (const expense of expenses) must("expense", await saveExpense(keeper, expenseInput.parse(expense), now))
  for (const { personId } of drivers) must("link", await setDriverLink(keeper, { personId, wanted: true }, now))
}
