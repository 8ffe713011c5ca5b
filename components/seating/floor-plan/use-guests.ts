"use client"

import { useMemo } from "react"
import { mealMarks } from "@/lib/core/guest-list/rules/meal-marks"
import { groupPlaces } from "@/lib/core/venues/rules/group-colours"
import { partiesOf } from "@/lib/seating/rules/parties"
import type { SeatingPerson, SeatingPlanDto } from "@/lib/seating/schema"
import type { GuestMarks } from "@/lib/seating/schema/floor-page"

/** `party`: the ids of the guest's party, with their own. `colour`: the place of their group, if they have one. */
export type Guest = SeatingPerson & GuestMarks & { party: readonly string[]; mark: string; colour: number | null }

/** The people of a plan by id, and the mark of each dish. */
export function useGuests({ people, groups }: SeatingPlanDto, marks: readonly GuestMarks[]) {
  return useMemo(() => {
    const marksOf = new Map(marks.map((guest) => [guest.id, guest]))
    const dishes = mealMarks(marks.flatMap(({ meal }) => meal ?? []))
    const colours = groupPlaces(groups)
    const marked = people.map((person) => ({ ...marksOf.get(person.id), ...person }))
    const parties = [
      ...partiesOf(marked.filter(({ attends }) => attends)),
      ...marked.filter(({ attends }) => !attends).map((person) => [person]),
    ]
    const guests = new Map<string, Guest>()
    for (const members of parties) {
      const party = members.map(({ id }) => id)
      for (const person of members)
        guests.set(person.id, {
          ...person,
          party,
          mark: dishes.get(person.meal ?? "") ?? "",
          colour: colours.get(person.groupId ?? "") ?? null,
        })
    }
    return { guests, dishes }
  }, [people, groups, marks])
}
