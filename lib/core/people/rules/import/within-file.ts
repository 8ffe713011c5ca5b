import type { Entry } from "./entry"

const same = (a: string | null, b: string | null): boolean => !a || !b || a === b

/** True when the two rows do not contradict each other, so they may be the same person. */
const mayBeOne = ({ values: a }: Entry, { values: b }: Entry): boolean =>
  a.name === b.name && same(a.sex, b.sex) && same(a.groupName, b.groupName) && same(a.unit, b.unit)

const where = ({ row, values }: Entry): { row: number; name: string } => ({ row: row.number, name: values.name })

/** So many earlier rows with the same phone are compared: a whole office may have given its switchboard. */
const NAMED = 3

/**
 * Compares the rows of one file. The same person twice: error on the later row. The same name and phone with
 * contradicting data: error on both. The same phone for different names (a shared office phone): warning.
 */
export function checkWithinFile(entries: readonly Entry[]): void {
  const byKey = new Map<string, Entry[]>()
  const meet = (key: string, entry: Entry): Entry[] => {
    const earlier = byKey.get(key) ?? []
    if (earlier.length < NAMED) byKey.set(key, [...earlier, entry])
    return earlier
  }
  for (const entry of entries.filter(({ values, placeholder }) => values.name !== "" && !placeholder)) {
    const { name, phone, category, groupName, unit, post } = entry.values
    const twins = meet((phone === "" ? [name, category, groupName, unit, post] : [name, phone]).join("\n"), entry)
    const twin = twins.find((other) => phone === "" || mayBeOne(other, entry))
    if (twin) entry.row.note("name", "person_twice", "error", where(twin))
    if (twin || phone === "") continue
    const [sharing] = meet(phone, entry)
    for (const other of twins.length > 0 ? twins : sharing ? [sharing] : []) {
      const severity = other.values.name === name ? "error" : "warning"
      entry.row.note("phone", "phone_twice", severity, where(other))
      const isNoted = other.row.problems.some(
        (problem) => problem.code === "phone_twice" && problem.severity === severity,
      )
      if (!isNoted) other.row.note("phone", "phone_twice", severity, where(entry))
    }
  }
}
