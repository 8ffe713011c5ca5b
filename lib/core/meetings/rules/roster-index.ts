import { isTasksOnly } from "@/lib/core/people/rules/entry-kind"
import { isHead } from "@/lib/core/people/rules/heads"
import type { Participant } from "@/lib/core/people/schema"
import { oncePer } from "@/lib/kernel/recent"
import { lettersOf } from "./sign-ups"

/** The participants by number (0…n−1 in the roster's order), so that scopes can be sets of integers. */
export type RosterIndex = {
  readonly people: readonly Participant[]
  readonly numberOf: ReadonlyMap<string, number>
  readonly byCategory: ReadonlyMap<string, readonly number[]>
  readonly byGroup: ReadonlyMap<string, readonly number[]>
  readonly byDuty: ReadonlyMap<string, readonly number[]>
  readonly byExecutiveGroup: ReadonlyMap<string, readonly number[]>
  readonly byOption: ReadonlyMap<string, readonly number[]>
  readonly presidium: readonly number[]
  readonly standingChairs: readonly number[]
  readonly heads: readonly number[]
  /** The numbers of chairs and speakers who are not on the list, by their mention. See `withUnlisted`. */
  readonly unlisted?: ReadonlyMap<string, number>
}

const STANDING_CHAIR = "常务主席"

const put = (map: Map<string, number[]>, key: string, value: number): void => {
  if (key === "") return
  const known = map.get(key)
  if (known) known.push(value)
  else map.set(key, [value])
}

/** Indexes the roster. Keeps its order. No category, group or duty includes substitutes. */
export const indexRoster = oncePer((people: readonly Participant[]): RosterIndex => {
  const numberOf = new Map<string, number>()
  const byCategory = new Map<string, number[]>()
  const byGroup = new Map<string, number[]>()
  const byDuty = new Map<string, number[]>()
  const byExecutiveGroup = new Map<string, number[]>()
  const byOption = new Map<string, number[]>()
  const presidium: number[] = []
  const standingChairs: number[] = []
  const heads: number[] = []
  people.forEach((person, number) => {
    numberOf.set(person.id, number)
    // Substitutes take part only where somebody is represented: lib/core/presence.
    if (person.standsForId) return
    if (isTasksOnly(person)) return
    put(byCategory, person.category, number)
    put(byGroup, person.groupName, number)
    put(byDuty, person.duty, number)
    put(byExecutiveGroup, person.executiveGroup, number)
    for (const optionId of person.optionIds ?? []) put(byOption, optionId, number)
    if (person.presidiumDuty !== "") {
      presidium.push(number)
      if (person.presidiumDuty !== person.duty) put(byDuty, person.presidiumDuty, number)
    }
    if (person.presidiumDuty === STANDING_CHAIR) standingChairs.push(number)
    if (isHead(person)) heads.push(number)
  })
  return { people, numberOf, byCategory, byGroup, byDuty, byExecutiveGroup, byOption, presidium, standingChairs, heads }
})

/** The people of each organisation, by the letters of its name. */
export const peopleByUnit = oncePer(({ people }: RosterIndex): ReadonlyMap<string, readonly number[]> => {
  const byUnit = new Map<string, number[]>()
  people.forEach((person, number) => {
    if (!person.standsForId && !isTasksOnly(person)) put(byUnit, lettersOf(person.unit), number)
  })
  return byUnit
})

/** The participant with this id, if there is one. */
export const listedAs = (people: readonly Participant[], id: string | null): Participant | undefined =>
  people[indexRoster(people).numberOf.get(id ?? "") ?? -1]
