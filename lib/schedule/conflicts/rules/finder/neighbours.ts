import type { PeopleClass } from "./people-times"

/** Meetings within two hours before or after count as neighbours. */
const REACH = 2 * 60

/** A slot (index in the plan's list) from which or to which people go, and how many. */
export type Neighbour = { slot: number; people: number; after: boolean }

/** Where the people are just before and after [from, to), most people first. */
export function neighboursAt(classes: readonly PeopleClass[], from: number, to: number): Neighbour[] {
  const found = new Map<number, Neighbour>()
  const add = (slot: number, people: number, after: boolean): void => {
    const key = slot * 2 + (after ? 1 : 0)
    const known = found.get(key)
    if (known) known.people += people
    else found.set(key, { slot, people, after })
  }
  for (const peopleClass of classes) {
    let before = -1
    let latest = from - REACH
    for (let i = 0; i < peopleClass.from.length; i += 1) {
      const start = peopleClass.from[i] as number
      const end = peopleClass.to[i] as number
      if ((peopleClass.venue[i] as number) < 0) continue
      if (start >= to) {
        if (start - to <= REACH) add(peopleClass.slot[i] as number, peopleClass.people.length, true)
        break
      }
      if (end <= from && end >= latest) {
        before = peopleClass.slot[i] as number
        latest = end
      }
    }
    if (before >= 0) add(before, peopleClass.people.length, false)
  }
  return [...found.values()].sort((a, b) => b.people - a.people || a.slot - b.slot)
}
