import { expect, test } from "vitest"
import { statementsOf } from "@/lib/cars/car-accounts/rules/allowance"
import { entriesToReach, sumOf } from "@/lib/cars/car-accounts/rules/entries"
import type { Entry, EntryKind } from "@/lib/cars/car-accounts/schema/money"
import { statementPaper } from "@/lib/cars/car-accounts/templates/accounts"
import { statementLines } from "@/lib/cars/car-accounts/templates/statement-lines"
import { changedText } from "@/lib/cars/car-accounts/templates/words"
import { toMinutes } from "@/lib/kernel/interval"
import { wordsFor } from "@/lib/platform/messages"
import { pickerOf, randomOf } from "@/tests/support/random"

const words = { t: wordsFor("zh-CN", "carAccounts"), locale: "zh-CN", officeName: "" } as const
const around = { month: "2027-09", trips: new Map(), zone: "Asia/Shanghai" }
const OPEN = "2027-09-30T23:59"
const CLOSED = "2027-10-01T00:00"

/** `book` makes these shares, in fen, all that stands of a trip or of somebody's allowance. */
function accounts() {
  const entries: Entry[] = []
  const book = (kind: EntryKind, what: string, name: string, shares: number[], when = OPEN, day = "2027-09-22") => {
    const payer = { kind: "person", id: name, name } as const
    const tripId = kind === "TRIP" ? what : null
    const own = entries.filter((entry) => entry.kind === kind && (tripId ? entry.tripId : entry.payer.id) === what)
    const wanted = shares.map((fen, ride) => ({ payer, day, fen, requestId: String(ride) }))
    const at = toMinutes(new Date(`${when}+08:00`))
    for (const entry of entriesToReach(own, wanted))
      entries.push({ ...entry, id: String(entries.length), kind, tripId, at, note: "", byName: "" })
  }
  const grant = (name: string, fen: number, when = OPEN) => book("GRANT", name, name, [fen], when, "2027-09-01")
  const statements = () =>
    statementsOf(
      entries.toSorted((a, b) => a.day.localeCompare(b.day)),
      around.month,
    )
  const rows = (format: "pdf" | "xlsx") =>
    statementPaper({ ...around, statements: statements(), unrecorded: [] }, { ...words, format }).blocks[1].rows
  return { book, grant, statements, rows }
}

test("a printed statement has one line for a trip, and costs without a sign; its workbook has each share", () => {
  const { book, grant, rows } = accounts()
  grant("崔毅", 40_000)
  for (const fen of [-1000, -90_000, -1000, -2000]) book("TRIP", "t", "崔毅", [fen, fen])
  grant("崔毅", 50_000)
  expect(rows("pdf").map((row) => row.slice(3))).toEqual([
    ["500.00", "", "500.00"],
    ["", "40.00", "460.00"],
  ])
  expect(rows("xlsx").map((row) => row[4])).toEqual([500, -20, -20])
})

test("a correction after the month's end is a line of its own, below the month as it stood", () => {
  const { book, grant, rows } = accounts()
  grant("崔毅", 50_000)
  book("TRIP", "t", "崔毅", [-10_000])
  book("TRIP", "u", "崔毅", [-3000], OPEN, "2027-09-23")
  for (const fen of [-100_000, -12_000]) book("TRIP", "t", "崔毅", [fen], CLOSED)
  expect(rows("pdf").map((row) => row.slice(2))).toEqual([
    ["年度额度", "500.00", "", "500.00"],
    ["用车", "", "100.00", "400.00"],
    ["用车", "", "30.00", "370.00"],
    ["2027年10月1日更正：用车（原 100.00 元，现 120.00 元）", "", "20.00", "350.00"],
  ])
})

test.each([OPEN, CLOSED])("somebody whose only trip passes to another payer at %s has no statement", (when) => {
  const { book, statements } = accounts()
  book("TRIP", "t", "蒋一帆", [-6500])
  book("TRIP", "t", "崔毅", [-6500], when)
  expect(statements().map(({ payer }) => payer.name)).toEqual(["崔毅"])
})

test("however trips are repriced and corrected, a statement has only amounts that stood at the month's end or stand now", () => {
  const names = ["崔毅", "高远"]
  let corrections = 0
  for (let seed = 0; seed < 300; seed++) {
    const random = randomOf(seed)
    const pick = pickerOf(random)
    const { book, grant, statements } = accounts()
    const standing = new Map<string, { name: string; fen: number }>()
    const change = (when: string) => {
      const [trip, name] = [`trip ${random(5)}`, pick(names)]
      const shares = Array.from({ length: random(3) }, () => -pick([500, 6500, 10_000, 100_000]))
      book("TRIP", trip, name, shares, when, pick(["2027-09-08", "2027-09-22"]))
      standing.set(trip, { name, fen: shares.reduce((sum, fen) => sum + fen, 0) })
    }
    for (const name of [...names, ...names]) grant(name, 100_000 * (1 + random(3)))
    for (let left = random(20); left > 0; left--) change(OPEN)
    const atEnd = new Map(standing)
    for (let left = random(2) * random(10); left > 0; left--) change(CLOSED)
    for (const statement of statements()) {
      const lines = statementLines(statement, around, words)
      const [first, ...costs] = lines
      expect([first.fen, lines.at(-1)?.balance], `seed ${seed}`).toEqual([statement.granted, statement.closing])
      let atEndAndLate = first.fen
      for (const trip of standing.keys()) {
        const [was, is] = [atEnd, standing].map((all) =>
          sumOf([all.get(trip)].filter((own) => own?.name === statement.payer.name)),
        )
        const shown = costs.filter(({ entry }) => entry.tripId === trip).map(({ fen }) => fen)
        expect(shown, `seed ${seed}, ${trip}`).toEqual([was, is - was].filter((fen) => fen !== 0))
        atEndAndLate += was || is
        if (shown.length > 1) corrections++
      }
      const lowest = Math.min(...lines.map(({ balance }) => balance))
      expect(lowest, `seed ${seed}`).toBe(Math.min(atEndAndLate, statement.closing))
    }
  }
  expect(corrections).toBeGreaterThan(100)
})

test.each([
  ["payer", "蒋一帆、—", "蒋一帆、机关"],
  ["payer", "?", "（已删除）"],
  ["driver", "", "—"],
] as const)("the record of a correction reads the %s %j as %s", (field, stored, text) => {
  expect(changedText(words.t, field, stored)).toBe(text)
})
