import type { Problem } from "../schema"
import { HARD } from "./packed"

/**
 * The people shared by every pair of meetings: `required` at both, `wished` when only preferred at one. Related pairs
 * share nobody. `partners`: the meetings with shared people; `sharing`: how many, packed.
 */
export function sharedCounts({ meetings, real }: Problem, related: readonly Int32Array[]) {
  const count = meetings.length
  const required = new Int32Array(count * count)
  const wished = new Int32Array(count * count)
  const byPerson = new Map<number, Record<"required" | "preferred", number[]>>()
  for (const [meeting, lists] of meetings.entries())
    for (const need of ["required", "preferred"] as const)
      for (const person of lists[need]) {
        const own = byPerson.get(person) ?? { required: [], preferred: [] }
        own[need].push(meeting)
        byPerson.set(person, own)
      }
  const add = (table: Int32Array, row: number, others: readonly number[]): void => {
    for (const other of others)
      if (other !== row) table[row * count + other] = (table[row * count + other] as number) + 1
  }
  // Row by row, so that what is written lies close together.
  for (const [meeting, lists] of meetings.entries())
    for (const need of ["required", "preferred"] as const)
      for (const person of lists[need]) {
        const own = byPerson.get(person)
        add(need === "required" ? required : wished, meeting, own?.required ?? [])
        add(wished, meeting, own?.preferred ?? [])
      }
  for (const [a, b] of real?.rivals ?? []) {
    add(required, a, [b])
    add(required, b, [a])
  }
  for (const [a, others] of related.entries()) {
    for (const b of others) {
      required[a * count + b] = 0
      wished[a * count + b] = 0
    }
  }
  const partners: Int32Array[] = []
  const sharing: Float64Array[] = []
  const others = new Int32Array(count)
  const people = new Float64Array(count)
  for (let a = 0; a < count; a++) {
    let found = 0
    for (let b = 0; b < count; b++) {
      const packed = HARD * (required[a * count + b] as number) + (wished[a * count + b] as number)
      if (packed === 0) continue
      others[found] = b
      people[found++] = packed
    }
    partners.push(others.slice(0, found))
    sharing.push(people.slice(0, found))
  }
  return { required, wished, partners, sharing }
}
