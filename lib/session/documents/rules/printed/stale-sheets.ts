import type { PrintedContents, PrintedRecord, StaleSheet } from "../../schema/printed"
import { hasOldMark, type MealTimes } from "./stale-cards"

type PrintedSeats = Extract<PrintedContents, { kind: "seats" }>
const NAMED = 5

/**
 * Charts, indexes and lists of one meeting that no longer match the plan. For each document
 * (kind and choices) the newest print, with the number of people who differ. `now`: the current contents of the same
 * document, or null when it no longer exists. Prints without stored contents are left to the caller, who compares
 * versions. `mealTimes`: when each person last chose a dish.
 */
export function staleSheets(
  records: readonly PrintedRecord[],
  now: (kind: string, section: string, choices: PrintedSeats["choices"]) => PrintedSeats["seats"] | null,
  mealTimes?: MealTimes,
): StaleSheet[] {
  const newest = new Map<string, { print: PrintedRecord; contents: PrintedSeats; earlier: number }>()
  const ordered = [...records].sort((a, b) => b.createdAt.getTime() - a.createdAt.getTime())
  for (const print of ordered) {
    const { contents } = print
    if (contents?.kind !== "seats" || "digest" in contents.choices) continue
    const key = `${print.kind} ${contents.section} ${JSON.stringify(Object.entries(contents.choices).sort())}`
    const known = newest.get(key)
    if (known) known.earlier++
    else newest.set(key, { print, contents, earlier: 0 })
  }
  return [...newest.values()].flatMap(({ print, contents, earlier }) => {
    const current = now(print.kind, contents.section, contents.choices) ?? []
    const different = differingLines(contents.seats, current, (id) => hasOldMark(print, id, mealTimes)).map(
      ([, name]) => name,
    )
    if (different.length === 0) return []
    return [{ print, people: different.length, names: different.slice(0, NAMED), earlier }]
  })
}

/** The lines that are on only one of the lists, differ between them, or are outdated for another reason. */
export function differingLines(
  before: PrintedSeats["seats"],
  after: PrintedSeats["seats"],
  isOutdated: (id: string) => boolean = () => false,
): PrintedSeats["seats"] {
  const old = new Map(before.map((line) => [line[0], line]))
  const changed = after.filter(([id, name, seat]) => {
    const was = old.get(id)
    old.delete(id)
    return !was || was[1] !== name || was[2] !== seat || isOutdated(id)
  })
  return [...changed, ...old.values()]
}
