// @module-tag long
import { createElement, type ReactElement } from "react"
import { beforeAll, expect, test } from "vitest"
import { OfferWords } from "@/app/(office)/cars/_board/offer-words"
import { Preview } from "@/app/(office)/cars/_board/preview"
import { sheetOf } from "@/lib/cars/car-accounts/queries/sheets"
import { sharesPaid, tripSeen } from "@/lib/cars/car-accounts/rules/sheet"
import { priceInput } from "@/lib/cars/car-accounts/schema/money"
import { recordInput } from "@/lib/cars/car-accounts/schema/register"
import { grantAllowances } from "@/lib/cars/car-accounts/store/allowances"
import { savePrice } from "@/lib/cars/car-accounts/store/prices"
import { recordTrip } from "@/lib/cars/car-accounts/store/register"
import { withOutage } from "@/lib/cars/cars/rules/breakdown"
import { rideChanges } from "@/lib/cars/cars/rules/effects"
import { placeRide } from "@/lib/cars/cars/rules/moves"
import { offersFor } from "@/lib/cars/cars/rules/offers"
import { stopsOf, tripOf } from "@/lib/cars/cars/rules/rides"
import { type Draft, NO_CHANGE } from "@/lib/cars/cars/schema/trip"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { isSame } from "@/lib/kernel/same"
import { db, inTransaction } from "@/lib/platform/db"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { at, type CarOffice, carOf } from "@/tests/support/cars/desk"
import { ALL_MORNING, morningOf, rankedOffice } from "@/tests/support/cars/morning"
import { freshDatabase } from "@/tests/support/database"
import { htmlIn } from "@/tests/support/html"
import { pickerOf, randomOf } from "@/tests/support/random"
import { makeUser } from "@/tests/support/users"

freshDatabase()

let office: CarOffice
beforeAll(async () => {
  office = await rankedOffice()
})

const warningsIn = (element: ReactElement): string[] => htmlIn(element).match(/▲[^<]+/g) ?? []

test("the same seat has the same warnings as a way out, by hand and by automatic dispatch", async () => {
  const day = "2027-03-09"
  const { ask, read, span, proposal } = morningOf(office, day)
  await ask(0, "1号车", { toId: office.places.get("市人大"), alone: true })
  await ask(1, "2号车")
  const key = { requestId: await ask(0, null, { time: "09:20" }), leg: "OUT" } as const
  const stored = await read()
  const reached = { twice: 0, once: 0, reported: 0, place: 0, auto: 0 }
  for (let seed = 1; seed <= 20; seed++) {
    const random = randomOf(seed)
    const shift = 10 * random(18) - 30
    const requests = stored.requests.map((asked) =>
      asked.id === key.requestId ? { ...asked, at: asked.at + shift } : asked,
    )
    const plan = { ...stored, requests, now: stored.now + random(170) }
    const broken = pickerOf(random)(plan.vehicles)
    const reports = [{ subjectId: broken.id, kind: "breakdown", name: "", vehicle: broken.name }]
    const desk = { board: { plan, day, span }, prices: [], reports }
    const automatic = proposal(plan, "auto", NO_CHANGE)
    for (const offer of offersFor(desk.board, key).offers) {
      const trip = tripOf(offer.draft.put, key)
      const { pickUp, dropOff } = stopsOf(trip, key)
      const shown = warningsIn(createElement(OfferWords, { desk, plan, requestId: key.requestId, offer, number: "①" }))
      const [leaves, arrives] = plan.trips.find(({ vehicleId }) => vehicleId === carOf(plan, "1号车")).stops
      const isTwice = pickUp.at < arrives.at && dropOff.at > leaves.at
      expect(shown.includes("▲ 崔毅同一时间还有另一次乘车"), `seed ${seed}`).toBe(isTwice)
      expect(shown.join().includes("已报告发生故障"), `seed ${seed}`).toBe(trip.vehicleId === broken.id)
      expect(offer.way.vehicle).toBe(trip.vehicleId)
      reached[isTwice ? "twice" : "once"]++
      reached.reported += Number(trip.vehicleId === broken.id)
      const byHand = accepted(placeRide(plan, key, { vehicleId: trip.vehicleId, at: pickUp.at }))
      for (const [kind, draft] of Object.entries<Draft>({ place: byHand, auto: automatic })) {
        if (!isSame(rideChanges(plan, draft), rideChanges(plan, offer.draft))) continue
        const preview = createElement(Preview, { desk, pending: { kind, draft, refusal: null } })
        expect(warningsIn(preview), `seed ${seed}, ${kind}`).toEqual(shown)
        reached[kind]++
      }
    }
  }
  expect(Object.entries(reached).filter(([, count]) => count === 0)).toEqual([])
  const unseen = await inTransaction((tx) => dispatchRequests(tx, office.dispatcher, [key.requestId], at(day, "06:00")))
  expect(accepted(unseen).warnings).toEqual([{ key: "warnings.twice", values: { who: "崔毅" } }])
})

test("the first way out leaves time to tell people, and one that leaves at once comes last", async () => {
  const day = "2027-03-10"
  const { ask, read, span } = morningOf(office, day)
  const key = { requestId: await ask(0, null, { time: "07:10" }), leg: "OUT" } as const
  const plan = await read("07:26")
  const leavesIn = offersFor({ plan, day, span }, key).offers.map(({ draft }) => draft.put[0].from - plan.now)
  expect(leavesIn).toEqual([10, 0])
})

test("one relief fetches both riders of a failed car, although one of them then rides too long", async () => {
  const { ask, read, carry, proposal, span } = morningOf(office, "2027-03-11")
  const ids = [await ask(0, "1号车", {}), await ask(1, "1号车", { toId: office.places.get("西河镇") })]
  await ask(2, "3号车", { ...ALL_MORNING, time: "08:00" })
  const placeId = office.places.get("开发区")
  const plan = await read("09:15", [placeId])
  const outage = { subjectId: carOf(plan, "1号车"), from: plan.now, to: span.to - 1, reason: "" }
  accepted(await carry(plan, proposal(plan, "outage", withOutage(plan, outage, placeId))))
  const relief = (await read("09:16")).trips.find(({ vehicleId }) => vehicleId === carOf(plan, "2号车"))
  const fetched = { placeId, at: plan.now + 15 }
  expect(ids.map((requestId) => stopsOf(relief, { requestId, leg: "OUT" })?.pickUp)).toMatchObject([fetched, fetched])
})

test("a payer whom nobody chose is settled when the trip is charged, and stays", async () => {
  const day = "2027-03-12"
  const { dispatcher, leaderIds } = office
  const { ask, read } = morningOf(office, day)
  const now = at(day, "20:00")
  const accountant = await makeUser("kuaiji", "ADMINISTRATOR")
  const grant = async (personIds: string[]) =>
    accepted(await grantAllowances(accountant, { personIds, unit: "", year: 2027, fen: 900_000 }, now))
  const price = async (validFrom: string, kmFen: string) =>
    accepted(await savePrice(dispatcher, priceInput.parse({ validFrom, kmFen }), now))
  for (const [nth, payer] of ["usual", "", "usual"].entries()) await ask(nth, "1号车", { payer })
  await price("2027-01-01", "1.5")
  await grant(leaderIds.slice(0, 2))
  const [{ id: tripId }] = (await read()).trips
  const sheet = await sheetOf(db(), tripId)
  const outKm = sheet.lastKm ?? 100
  const record = { tripId, seen: tripSeen(sheet), outKm: String(outKm), inKm: String(outKm + 40) }
  accepted(await recordTrip(dispatcher, recordInput.parse(record), now))
  const paid = async () =>
    Object.fromEntries(sharesPaid(await sheetOf(db(), tripId)).map(({ payer, fen }) => [payer.name || payer.kind, fen]))
  expect(await paid()).toEqual({ 崔毅: 2000, office: 4000 })
  await grant([leaderIds[2]])
  await price("2027-03-01", "3")
  expect(await paid()).toEqual({ 崔毅: 4000, office: 8000 })
})
