"use client"

import { useMemo } from "react"
import { GroupSwatch } from "@/components/seating/seat-map/group-swatch"
import { CATEGORIES } from "@/lib/core/people/schema"
import { groupPlaces } from "@/lib/core/venues/rules/group-colours"
import type { SeatingGroup, SeatingPerson, SeatingSeat } from "@/lib/seating/schema"
import { useSeatingWords } from "./use-words"

/** The delegations with their colour, pattern and number of seats. A click highlights one and selects its seats. */
export function Legend({
  groups,
  seats,
  people,
  only,
  onOnly,
}: {
  groups: readonly SeatingGroup[]
  seats: readonly SeatingSeat[]
  people: ReadonlyMap<string, SeatingPerson>
  only: string | null
  onOnly: (groupId: string | null) => void
}) {
  const { t, category: categoryWord } = useSeatingWords()
  const counts = useMemo(() => {
    const counted = new Map<string, number>()
    for (const { participationId } of seats) {
      const person = people.get(participationId)
      const key = person?.category === "DEPUTY" ? (person.groupId ?? "DEPUTY") : (person?.category ?? "")
      counted.set(key, (counted.get(key) ?? 0) + 1)
    }
    return counted
  }, [seats, people])
  const places = groupPlaces(groups)
  return (
    <fieldset className="m-0 flex flex-wrap gap-x-1 gap-y-0.5 border-0 p-0">
      <legend className="sr-only">{t("legend")}</legend>
      {groups.map((group) => (
        <button
          key={group.id}
          type="button"
          aria-pressed={only === group.id}
          onClick={() => onOnly(only === group.id ? null : group.id)}
          className={`inline-flex min-h-7 items-center gap-1.5 rounded-md border px-1.5 text-[14px] ${only === group.id ? "border-ink bg-paper-3" : "border-transparent bg-transparent hover:bg-paper-2"}`}
        >
          <GroupSwatch groupIndex={places.get(group.id) ?? null} />
          {group.shortName} <span className="tabular-nums">{counts.get(group.id) ?? 0}</span>
        </button>
      ))}
      {CATEGORIES.filter((category) => category !== "DEPUTY" && counts.has(category)).map((category) => (
        <span key={category} className="inline-flex min-h-7 items-center gap-1.5 px-1.5 text-[14px]">
          <GroupSwatch groupIndex={null} />
          {categoryWord(category)} <span className="tabular-nums">{counts.get(category)}</span>
        </span>
      ))}
    </fieldset>
  )
}
