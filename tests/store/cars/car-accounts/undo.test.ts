// @module-tag long
import { beforeAll, expect, test, vi } from "vitest"
import { entriesOf } from "@/lib/cars/car-accounts/queries/entries"
import { sheetsOf } from "@/lib/cars/car-accounts/queries/sheets"
import { standingEntries } from "@/lib/cars/car-accounts/rules/entries"
import { tripSeen } from "@/lib/cars/car-accounts/rules/sheet"
import { allowanceInput, entryInput, expenseInput, grantInput, priceInput } from "@/lib/cars/car-accounts/schema/money"
import { pastTripInput, recordInput } from "@/lib/cars/car-accounts/schema/register"
import {
  addEntry,
  changeAllowance,
  grantAllowances,
  repeatAllowances,
  reverseEntry,
} from "@/lib/cars/car-accounts/store/allowances"
import { deleteExpense, saveExpense } from "@/lib/cars/car-accounts/store/expenses"
import { enterPastTrip } from "@/lib/cars/car-accounts/store/past-trips"
import { deletePrice, savePrice } from "@/lib/cars/car-accounts/store/prices"
import { recordTrip, withdrawRecord } from "@/lib/cars/car-accounts/store/register"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { busyDay, smallFleet } from "@/lib/cli/demo/parts/cars"
import type { UserActor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { expectWayBack, newestStep, notedRows, turnStep, undoNewest } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const DAY = "2027-03-09"
const NOW = new Date(`${DAY}T20:00+08:00`)
let admin: UserActor
let approver: UserActor
let places: ReadonlyMap<string, string>
let vehicleId: string

beforeAll(async () => {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  admin = await makeUser("guanli", "ADMINISTRATOR")
  approver = await makeUser("zhuren", "CHECKER")
  places = await smallFleet(DAY, "", approver.id)
  vehicleId = (await db().vehicle.findFirstOrThrow()).id
  return () => vi.restoreAllMocks()
})

/** Entries and corrections are only ever added, so what counts is which entries stand. */
async function books(): Promise<unknown> {
  const { CarEntry: _, TripCorrection: __, ...rows } = await notedRows()
  const standing = standingEntries(await entriesOf(db(), {}))
  return { rows, entries: standing.map(({ kind, payer, day, fen }) => `${kind} ${payer.name} ${day} ${fen}`).sort() }
}
const grant = (personId: string, fen: string) =>
  grantAllowances(admin, grantInput.parse({ year: 2027, personIds: [personId], fen }), NOW)
const topUp = (personId: string) =>
  addEntry(
    admin,
    entryInput.parse({ payer: `person:${personId}`, kind: "TOP_UP", day: DAY, fen: "500", note: "追加" }),
    NOW,
  )

test("prices, expenses, allowances and entries go back and forth, and finished trips are priced anew", async () => {
  const past = {
    vehicleId,
    day: "2027-03-08",
    outTime: "09:00",
    to: "南坪镇",
    groupName: "调研组",
    payer: "office:",
    kilometres: 50,
  }
  accepted(await enterPastTrip(admin, pastTripInput.parse(past), NOW))
  expect(codeOf(await undoNewest(admin))).toBe("step_final")
  const { id: personId } = await db().person.create({ data: { name: "崔毅" } })
  const allowance = (fen: string) =>
    changeAllowance(admin, allowanceInput.parse({ year: 2027, payer: `person:${personId}`, fen }), NOW)
  const priceId = async () => (await db().carPrice.findFirst())?.id ?? ""
  const price = async (kmFen: string) =>
    savePrice(admin, priceInput.parse({ priceId: await priceId(), validFrom: "2027-01-01", kmFen }), NOW)
  await expectWayBack(
    admin,
    [
      () => price("1.5"),
      () => price("2"),
      async () => deletePrice(admin, { priceId: await priceId() }, NOW),
      () => saveExpense(admin, expenseInput.parse({ vehicleId, day: DAY, kind: "FUEL", fen: "300" }), NOW),
      async () => deleteExpense(admin, { expenseId: (await db().carExpense.findFirstOrThrow()).id }),
      () => grant(personId, "20000"),
      () => allowance("25000"),
      () => repeatAllowances(admin, { year: 2028 }, NOW),
      () => topUp(personId),
      async () =>
        reverseEntry(admin, { entryId: (await db().carEntry.findFirstOrThrow({ where: { kind: "TOP_UP" } })).id }, NOW),
      () => topUp(personId),
      () => allowance("0"),
    ],
    books,
  )
})

test("nobody is left with two allowances, or with an addition to none", async () => {
  const { id } = await db().person.create({ data: { name: "高远" } })
  accepted(await grant(id, "100"))
  const first = await newestStep()
  accepted(await turnStep(approver, first))
  accepted(await grant(id, "200"))
  const second = await newestStep()
  expect(codeOf(await turnStep(approver, first, true))).toBe("step_blocked")
  accepted(await topUp(id))
  expect(codeOf(await turnStep(approver, second))).toBe("step_blocked")
})

test("the dispatcher takes back the reading of a car that is out, and a finished trip is only corrected", {
  tags: "ci",
}, async () => {
  const riders = await db().person.createManyAndReturn({ data: [..."甲乙丙丁戊己庚辛"].map((name) => ({ name })) })
  const [requestId] = await busyDay(
    admin,
    DAY,
    places,
    riders.map(({ id }) => id),
  )
  accepted(await inTransaction((tx) => dispatchRequests(tx, admin, [requestId], new Date(`${DAY}T06:00+08:00`))))
  const seen = async () => {
    const [trip] = await sheetsOf(db(), { stops: { some: { requestId } } })
    return { tripId: trip.id, seen: tripSeen(trip) }
  }
  const record = async (readings: object) =>
    recordTrip(admin, recordInput.parse({ ...(await seen()), ...readings }), NOW)
  await expectWayBack(
    admin,
    [() => record({ outKm: "100" }), async () => withdrawRecord(admin, { ...(await seen()), reason: "登记错误" }, NOW)],
    books,
  )
  expect(codeOf(await undoNewest(approver))).toBe("not_allowed")
  for (const readings of [{ inKm: "136" }, { inKm: "137", reason: "看错" }]) {
    accepted(await record({ outKm: "100", answer: "无误", ...readings }))
    expect(codeOf(await undoNewest(admin))).toBe("step_final")
  }
})
