import type { HallRow } from "../schema"

/** Consecutive equal rows: "rows 5 to 12, 8/14/8". */
export type RowGroup = { first: string; count: number; blocks: readonly number[] }

/** The label after this one: 12 → 13, A → B, Z → AA, B9 → B10. Null for a name, such as VIP or 前. */
export function nextLabel(label: string): string | null {
  const figures = /^(.*?)(\d{1,6})$/.exec(label)
  if (figures) return `${figures[1]}${Number(figures[2]) + 1}`
  if (!/(?:^|\P{Script=Latin})(?:[A-Z]{1,2}|[a-z])$/u.test(label)) return null
  const before = label.slice(0, -1)
  const last = label.slice(-1)
  if (last === "Z" || last === "z") {
    const first = last === "Z" ? "A" : "a"
    return `${before === "" ? first : (nextLabel(before) ?? before)}${first}`
  }
  return before + String.fromCharCode(last.charCodeAt(0) + 1)
}

/** The label for a row after these: the next one that is free, or else the lowest free number. */
export function freeLabel(labels: readonly string[], after = labels.at(-1) ?? "0"): string {
  let label = nextLabel(after) ?? "1"
  while (labels.includes(label)) label = nextLabel(label) ?? "1"
  return label
}

/** Groups rows, as few groups as possible. `numbered`: labels follow from a numbering and do not separate groups. */
export function rowGroups(rows: readonly HallRow[], numbered = false): RowGroup[] {
  const groups: RowGroup[] = []
  let expected: string | null = null
  let before: HallRow | undefined
  for (const row of rows) {
    const { label, blocks } = row
    const last = groups.at(-1)
    if (last && before && (numbered || label === expected) && alike(row, before)) last.count++
    else groups.push({ first: label, count: 1, blocks })
    expected = nextLabel(label)
    before = row
  }
  return groups
}

const alike = (a: HallRow, b: HallRow): boolean =>
  a.blocks.join() === b.blocks.join() &&
  (a.offset ?? 0) === (b.offset ?? 0) &&
  (a.gap ?? 0) === 0 &&
  a.votes === b.votes &&
  (a.main ?? false) === (b.main ?? false)

/** The rows of groups. If a label has no successor, the following rows repeat it, which validateHall reports. */
export function rowsOf(groups: readonly RowGroup[]): HallRow[] {
  return groups.flatMap(({ first, count, blocks }) => {
    let label = first
    return Array.from({ length: count }, () => {
      const row = { label, blocks: [...blocks] }
      label = nextLabel(label) ?? label
      return row
    })
  })
}
