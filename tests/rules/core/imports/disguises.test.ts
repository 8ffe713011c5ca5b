import fc from "fast-check"
import { expect, test } from "vitest"
import { DECLARED } from "@/tests/support/imports/declared"
import { DISGUISES, type Disguise, disguised } from "@/tests/support/imports/disguises"
import { rounds } from "@/tests/support/rounds"

const picker = (numbers: number[]) => {
  let at = 0
  return (below: number): number => (numbers[at++ % numbers.length] ?? 0) % below
}
const seeds = fc.array(fc.nat(9999), { minLength: 97, maxLength: 97 })
const sorted = (records: unknown[]) => records.map((record) => JSON.stringify(record)).sort()

/** What only a person can tell. Any other disguise is seen through without a question. */
const UNCLEAR: readonly Disguise[] = ["unmerged", "hidden", "numberDays", "noYear"]

test.each(DECLARED)("a disguised table of $title gives the same records or a question", (declared) => {
  let silent = 0
  fc.assert(
    fc.property(fc.subarray([...DISGUISES]), fc.integer({ min: 3, max: 8 }), seeds, (chosen, count, numbers) => {
      const pick = picker(numbers)
      const records = Array.from({ length: count }, (_, row) => declared.clean(row, pick))
      const clean = declared.read(disguised(declared, records, new Set(), pick))
      expect([clean.preview.questions, clean.preview.counts.create]).toEqual([[], count])

      const ways = new Set(chosen.filter((way) => way !== declared.without))
      const tables = disguised(declared, records, ways, pick)
      const read = declared.read(tables)
      const shown = tables
        .at(-1)
        ?.rows.map((row) => row.join("|"))
        .join("\n")
      if (!UNCLEAR.some((way) => ways.has(way))) expect(read.open, shown).toEqual([])
      if (read.open.length > 0) return
      silent += 1
      expect(sorted(declared.stored(read)), shown).toEqual(sorted(declared.stored(clean)))
    }),
    { seed: 45, numRuns: rounds(200, 700), endOnFailure: true },
  )
  expect(silent).toBeGreaterThan(rounds(40, 150))
})
