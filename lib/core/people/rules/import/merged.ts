import type { CellProblem } from "@/lib/kernel/sheets/import"
import type { SheetRecord } from "@/lib/kernel/sheets/records"
import { type Cell, textOf } from "@/lib/kernel/sheets/sheet"
import { categoryIn } from "./category"
import type { PersonRecord } from "./sheet-people"

/** The fields of which a merged cell may stand beside several people. */
const MERGED = ["groupName", "unit"] as const
type Merged = (typeof MERGED)[number]
const textIn = ({ cells }: SheetRecord, field: string): string => textOf(cells[field]).trim()

/** A group or unit, the number of rows in which it is `written`, and the people of its category who follow without one. */
type Run = { name: string; category: string; written: number; blank: SheetRecord[] }

function runsOf(people: readonly SheetRecord[], field: Merged, ofSheet: string): Run[] {
  const runs: Run[] = []
  let ended = false
  for (const person of people) {
    const name = textIn(person, field)
    const category = categoryIn(textIn(person, "category"))
    const last = runs.at(-1)
    if (name !== "") {
      ended = false
      if (last && last.name === name && last.blank.length === 0) last.written += 1
      else runs.push({ name, category: category ?? ofSheet, written: 1, blank: [] })
    } else if (field === "groupName" && category !== null && category !== last?.category) ended = true
    else if (!ended) last?.blank.push(person)
  }
  return runs
}

/**
 * A merged cell keeps its text in the first row only when a sheet is saved as text: the delegation stands beside its first
 * member, and every delegation stands once. Once that is begun, a delegation may also be written out for all its members (同上).
 */
function isMerged(runs: readonly Run[], field: Merged): boolean {
  const people = runs.reduce((sum, { written, blank }) => sum + written + blank.length, 0)
  const begun = field === "groupName" && runs[0]?.category === "DEPUTY" && runs[0].blank.length > 0
  const once = runs.every(({ written, blank }) => written === 1 || (begun && blank.length === 0))
  return once && new Set(runs.map(({ name }) => name)).size === runs.length && people > 2 && runs.length * 2 <= people
}

/**
 * The people with what stands above them in merged cells, and for how many of them that was needed. Where it is not clear
 * that cells were merged, deputies below the first of a delegation get a warning instead. `ofSheet`: the sheet's category.
 */
export function withMerged(
  people: readonly SheetRecord[],
  ofSheet: string,
): { people: PersonRecord[]; filledDown: number } {
  const taken = new Map<SheetRecord, Record<string, Cell>>()
  const doubts = new Map<SheetRecord, CellProblem>()
  const [first] = people
  for (const field of MERGED) {
    const runs = runsOf(people, field, ofSheet)
    const merged = first !== undefined && textIn(first, field) !== "" && isMerged(runs, field)
    for (const { name, category, written, blank } of runs)
      for (const person of blank) {
        if (merged) taken.set(person, { ...taken.get(person), [field]: name })
        else if (field === "groupName" && category === "DEPUTY" && written === 1)
          doubts.set(person, { field, code: "group_blank", severity: "warning", data: { above: name.slice(0, 60) } })
      }
  }
  const filled = people.map((person): PersonRecord => {
    const doubt = doubts.get(person)
    return { ...person, cells: { ...person.cells, ...taken.get(person) }, ...(doubt ? { problems: [doubt] } : {}) }
  })
  return { people: filled, filledDown: taken.size }
}
