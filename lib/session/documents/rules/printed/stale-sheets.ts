import type { PrintedContents, PrintedRecord, StaleSheet } from "../../schema/printed"

type PrintedSeats = Extract<PrintedContents, { kind: "seats" }>
const NAMED = 5

/**
 * Charts, indexes and lists of one meeting that no longer match the plan. For each document
 * (kind and choices) the newest print, with the number of people who differ. `now`: the current contents of the same
 * document, or null when it no longer exists. Prints without stored contents are left to the caller, who compares
 * versions.
 */
export function staleSheets(
  records: readonly PrintedRecord[],
  now: (kind: string, section: string) => PrintedSeats["seats"] | null,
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
    const different = differing(contents.seats, now(print.kind, contents.section) ?? [])
    if (different.length === 0) return []
    return [{ print, people: different.length, names: different.slice(0, NAMED), earlier }]
  })
}

/** The names of people who are on only one of the lists, or have a different seat. */
function differing(before: PrintedSeats["seats"], after: PrintedSeats["seats"]): string[] {
  const old = new Map(before.map((line) => [line[0], line]))
  const names: string[] = []
  for (const [id, name, seat] of after) {
    const was = old.get(id)
    old.delete(id)
    if (!was || was[1] !== name || was[2] !== seat) names.push(name)
  }
  return [...names, ...[...old.values()].map((line) => line[1])]
}
