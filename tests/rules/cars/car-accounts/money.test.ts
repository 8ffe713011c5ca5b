import { expect, it } from "vitest"
import { allowanceOf, statementsOf } from "@/lib/cars/car-accounts/rules/allowance"
import { entriesToReach, standingEntries } from "@/lib/cars/car-accounts/rules/entries"
import { type Price, tripShares } from "@/lib/cars/car-accounts/rules/price"
import { doubtsAbout, impossibleReadings, odometerOf, openDoubts } from "@/lib/cars/car-accounts/rules/readings"
import type { Entry, EntryKind, NamedPayer, Posting } from "@/lib/cars/car-accounts/schema/money"
import { pickerOf, randomOf } from "@/tests/support/random"

const price = (validFrom: string, kmFen: number, more: Partial<Price> = {}): Price => ({
  id: validFrom,
  validFrom,
  kind: "",
  hired: false,
  tripFen: 0,
  kmFen,
  waitFen: 0,
  ...more,
})
const PRICES = [
  price("2027-01-01", 150, { waitFen: 1000 }),
  price("2027-07-01", 160),
  price("2027-03-01", 200, { kind: "VAN" }),
  price("2027-01-01", 250, { hired: true, tripFen: 12_000 }),
]
const TRIP = { day: "2027-03-09", kind: "SEDAN", hired: false, metres: 48_000, waitingMinutes: 0 }
/** What a trip with one ride costs. */
const tripPrice = (prices, trip) => tripShares(prices, { ...trip, extraFen: 0, rides: [trip] })[0]

it.each([
  [{}, 7200],
  [{ day: "2026-12-31" }, 0],
  [{ day: "2027-07-01" }, 7680],
  [{ kind: "VAN" }, 9600],
  [{ kind: "VAN", day: "2027-02-28" }, 7200],
  [{ hired: true }, 24_000],
  [{ waitingMinutes: 90 }, 8700],
  [{ metres: 12_345 }, 1852],
])("a trip with %o costs %s fen", (change, fen) => {
  expect(tripPrice(PRICES, { ...TRIP, ...change })).toBe(fen)
})

it("splits the drive by distance to the fen, and leaves the waiting to whom the car waited for", () => {
  const ride = (metres: number, waitingMinutes = 0) => ({ metres, waitingMinutes })
  expect(tripShares(PRICES, { ...TRIP, rides: [ride(24), ride(24)] })).toEqual([3600, 3600])
  expect(tripShares(PRICES, { ...TRIP, extraFen: 1, rides: [ride(1), ride(1), ride(1)] })).toEqual([2401, 2400, 2400])
  expect(tripShares(PRICES, { ...TRIP, waitingMinutes: 60, rides: [ride(30), ride(10, 60)] })).toEqual([5400, 2800])
})

it.each([
  ["48,213", 48_213],
  ["４８２１３ 公里", 48_213],
  ["48213.7", 48_213],
  ["48.213", null],
  ["-5", null],
  ["4e4", null],
  ["9999999", null],
])("reads the odometer %s as %s", (typed, km) => {
  expect(odometerOf(typed)).toBe(km)
})

it.each([
  [1000, 1048, []],
  [999, 1048, ["reading_lower"]],
  [1020, 1068, []],
  [1021, 1069, ["reading_gap"]],
  [1000, 1480, ["reading_off_plan"]],
  [1000, 1004, ["reading_off_plan"]],
])("after 1000 and with 48 km planned, %i to %i raises %j", (outKm, inKm, codes) => {
  expect(doubtsAbout({ lastKm: 1000, plannedMetres: 48_000, outKm, inKm }).map(({ code }) => code)).toEqual(codes)
})

it("refuses what cannot be, and asks again when a reading changes after its answer", () => {
  expect(impossibleReadings({ outKm: 1000, inKm: 999 })?.code).toBe("reading_in_lower")
  expect(impossibleReadings({ outKm: 48_213, inKm: 482_610 })?.code).toBe("reading_too_far")
  const row = { lastKm: 1000, plannedMetres: 48_000, outKm: 1100, inKm: 1148, answeredFor: "1000 1100 null" }
  expect(openDoubts(row)).toEqual([])
  expect(openDoubts({ ...row, lastKm: 1001 })).toHaveLength(1)
})

const leader = (id: string): NamedPayer => ({ kind: "person", id, name: id })
let ids = 0
const booked = (kind: EntryKind, line: Posting & { reversesId?: string | null }): Entry => ({
  reversesId: null,
  ...line,
  payer: leader(line.payer.id),
  kind,
  id: String(ids++),
  tripId: null,
  note: "",
  byName: "",
  at: 0,
})
const line = (day: string, fen: number): Posting => ({ payer: leader("崔毅"), day, fen, requestId: "" })

it.each([
  [300_000, "2027-03-14", { balance: 1_700_000, forecast: 1_500_000, saved: 100_000, warning: null }],
  [800_000, "2027-03-14", { forecast: 4_000_000, runsOutOn: "2027-07-02", warning: "runsOut" }],
  [800_000, "2027-01-05", { forecast: null, warning: null }],
  [1_900_000, "2027-12-25", { runsOutOn: null, warning: "low" }],
  [2_000_001, "2027-12-25", { balance: -1, warning: "overdrawn" }],
  [1_900_000, "2028-02-01", { forecast: null, saved: 100_000, warning: null }],
])("of 20,000 yuan, %i fen used by %s give %o", (used, today, expected) => {
  const entries = [booked("GRANT", line("2027-01-01", 2_000_000)), booked("TRIP", line("2027-01-04", -used))]
  expect(allowanceOf(entries, 2027, today)).toMatchObject(expected)
})

it("keeps every balance the sum of its entries, and every month continuous, over 10,000 random edits", () => {
  const random = randomOf(30)
  const pick = pickerOf(random)
  const names = ["崔毅", "高远", "何秀珍"]
  const months = ["2027-01", "2027-02", "2027-03"]
  let reversals = 0
  for (let round = 0; round < 200; round++) {
    /** What each allowance and each trip should be, kept apart from the entries that were added for it. */
    const things = new Map<string, { wanted: Posting[]; entries: Entry[] }>()
    const edit = (key: string, kind: EntryKind, wanted: Posting[]): void => {
      const entries = things.get(key)?.entries ?? []
      const added = entriesToReach(entries, wanted).map((entry) => booked(kind, entry))
      reversals += added.filter(({ reversesId }) => reversesId).length
      things.set(key, { wanted, entries: [...entries, ...added] })
    }
    const grant = (name: string) =>
      edit(name, "GRANT", [{ ...line("2027-01-01", 1 + random(3) * 500_000), payer: leader(name) }])
    names.forEach(grant)
    let all: Entry[] = []
    for (let step = 0; step < 50; step++) {
      const rides = Array.from({ length: random(4) }, () => ({
        metres: random(3) * 20_000,
        waitingMinutes: random(2) * 45,
      }))
      const trip = {
        ...TRIP,
        day: `${pick(months)}-1${random(2)}`,
        metres: random(200_000),
        waitingMinutes: 45,
        extraFen: random(3) * 501,
        rides,
      }
      const shares = tripShares(PRICES, trip)
      if (rides.length > 0) expect(shares.reduce((sum, fen) => sum + fen)).toBe(tripPrice(PRICES, trip) + trip.extraFen)
      const wanted = shares.map((fen, ride) => ({
        payer: leader(pick(names)),
        day: trip.day,
        fen: -fen,
        requestId: String(ride),
      }))
      if (random(5) === 0) grant(pick(names))
      else edit(`trip ${random(8)}`, "TRIP", wanted)
      all = [...things.values()].flatMap(({ entries }) => entries)
      const should = [...things.values()].flatMap((thing) => thing.wanted)
      const balances = names.map((name) =>
        allowanceOf(
          all.filter(({ payer }) => payer.id === name),
          2027,
          "2027-04-01",
        ),
      )
      const expected = names.map((name) =>
        should.reduce((sum, { payer, fen }) => sum + (payer.id === name ? fen : 0), 0),
      )
      expect(balances.map((own) => [own?.balance, own && own.granted - own.used])).toEqual(
        expected.map((fen) => [fen, fen]),
      )
      expect(standingEntries(all)).toHaveLength(should.filter(({ fen }) => fen !== 0).length)
    }
    const statements = [...months, "2027-04"].map((month) => statementsOf(all, month))
    expect(statements.slice(1).map((month) => month.map(({ opening }) => opening))).toEqual(
      statements.slice(0, -1).map((month) => month.map(({ opening, granted, used }) => opening + granted - used)),
    )
  }
  expect(reversals).toBeGreaterThan(5000)
})
