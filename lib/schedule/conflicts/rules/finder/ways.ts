import { oncePer } from "@/lib/kernel/recent"
import type { ConflictPlan } from "../../schema"

/** Minutes of travel between venues by number. Unknown = 0, as in the conflict engine. */
export type Ways = {
  /** −1 for no venue or an unknown one. */
  numberOf(venueId: string | null): number
  minutes(from: number, to: number): number
  /** The longest travel time. */
  longest: number
}

export const waysOf = oncePer(({ rooms, outside, travel }: ConflictPlan): Ways => {
  const ids = [...new Set([...rooms.map((room) => room.venueId), ...outside.flatMap((hold) => hold.venueId ?? [])])]
  const numbers = new Map(ids.map((id, number) => [id, number]))
  const size = ids.length
  const table = new Int32Array(size * size)
  let longest = 0
  ids.forEach((from, i) => {
    ids.forEach((to, j) => {
      const minutes = i === j ? 0 : (travel[`${from}>${to}`] ?? 0)
      table[i * size + j] = minutes
      longest = Math.max(longest, minutes)
    })
  })
  return {
    numberOf: (venueId) => (venueId === null ? -1 : (numbers.get(venueId) ?? -1)),
    minutes: (from, to) => table[from * size + to] ?? 0,
    longest,
  }
})
