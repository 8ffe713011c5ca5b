import type { PrintedContents, PrintedRecord, StaleSheet } from "../../schema/printed"
import { isReportKind } from "../../schema/printed-reports"
import { inputOfPrint } from "./choices"
import { mayHaveOldMark, type PresentPapers } from "./stale-cards"
import { documentDigest, PROGRAMME_KINDS } from "./values"

type PrintedSeats = Extract<PrintedContents, { kind: "seats" }>
type Line = PrintedSeats["seats"][number]
const NAMED = 5

/** The documents of a whole event whose last print is compared with the newest version. */
export const COMPARED_KINDS = [...PROGRAMME_KINDS, "slips"] as const

/**
 * Charts, indexes and lists of one meeting that no longer match the plan. For each document
 * (kind and choices) the newest print, with the number of people who differ. `now`: the current contents of the same
 * document, or null when it no longer exists. Prints without stored contents are left to the caller, who compares
 * versions. A print with a digest is outdated exactly when that differs, and its lines only say for whom.
 */
export function staleSheets(
  records: readonly PrintedRecord[],
  now: (print: PrintedRecord, contents: PrintedSeats) => PrintedSeats["seats"] | null,
  papers?: PresentPapers,
): StaleSheet[] {
  const newest = new Map<string, { print: PrintedRecord; contents: PrintedSeats; earlier: number }>()
  const ordered = records
    .filter(({ kind }) => COMPARED_KINDS.every((whole) => whole !== kind))
    .sort((a, b) => b.createdAt.getTime() - a.createdAt.getTime())
  for (const print of ordered) {
    const { contents } = print
    if (contents?.kind !== "seats" || isReportKind(print.kind)) continue
    const key = `${print.kind} ${contents.section} ${JSON.stringify(Object.entries(contents.choices).sort())}`
    const known = newest.get(key)
    if (known) known.earlier++
    else newest.set(key, { print, contents, earlier: 0 })
  }
  return [...newest.values()].flatMap(({ print, contents, earlier }) => {
    const paper = papers?.get(print.id)
    const input = inputOfPrint(print)
    const digest = contents.digest && paper && input ? documentDigest(paper, input) : null
    if (digest === contents.digest) return []
    const differs = ([id, , , values]: Line, was: Line): boolean =>
      was[3] === null ? mayHaveOldMark(print, id, paper) : paper !== undefined && was[3] !== values
    const different = differingLines(contents.seats, now(print, contents) ?? [], differs).map(([, name]) => name)
    if (digest === null && different.length === 0) return []
    return [{ print, people: different.length, names: different.slice(0, NAMED), earlier }]
  })
}

/** The lines that are on only one of the lists, or differ in name, seat or other values. */
export function differingLines(
  before: PrintedSeats["seats"],
  after: PrintedSeats["seats"],
  differs = (line: Line, was: Line): boolean => was[3] !== null && was[3] !== line[3],
): PrintedSeats["seats"] {
  const old = new Map(before.map((line) => [line[0], line]))
  const changed = after.filter((line) => {
    const [id, name, seat] = line
    const was = old.get(id)
    old.delete(id)
    return !was || was[1] !== name || was[2] !== seat || differs(line, was)
  })
  return [...changed, ...old.values()]
}
