import { matchesKey } from "@/lib/core/names/rules/search"
import type { ChairLook } from "./chair"
import type { TableScene } from "./use-table-scene"

/** The look of each taken chair. `wanted`: the search text, "" = none. */
export function chairLooks(
  { seats, people, groups, hand, preview }: TableScene,
  wanted: string,
): ReadonlyMap<string, ChairLook> {
  const changed = new Set(preview?.moves.map((move) => move.participationId))
  const stateOf = (participationId: string, searchKey: string): ChairLook["state"] => {
    if (participationId === hand.carried) return "carried"
    if (participationId === hand.chosen) return "chosen"
    if (wanted !== "" && matchesKey(searchKey, wanted)) return "found"
    return changed.has(participationId) ? "changed" : ""
  }
  return new Map(
    seats.flatMap(({ seatId, participationId, locked }): [string, ChairLook][] => {
      const person = people.get(participationId)
      if (!person) return []
      const groupIndex = groups.get(person.groupId ?? "") ?? null
      const state = stateOf(participationId, person.searchKey)
      return [[seatId, { name: person.shownName, groupIndex, locked, state }]]
    }),
  )
}
