"use client"

import { useLocale } from "next-intl"
import { useMemo, useState } from "react"
import type { SeatLooks } from "@/components/seating/seat-map/seat-layer"
import { phrases } from "@/lib/kernel/listed"
import { blocksPublishing } from "@/lib/kernel/severity"
import type { SeatingPerson, SeatingPlanDto, SeatingSeat } from "@/lib/seating/schema"
import { seatLooks } from "./looks"
import { useSeatingWords } from "./use-words"

/** The looks of all seats. Unchanged ones keep their identity between renders. */
export function useLooks(
  plan: SeatingPlanDto,
  seats: readonly SeatingSeat[],
  people: ReadonlyMap<string, SeatingPerson>,
  groupPlace: ReadonlyMap<string, number>,
  only: string | null,
): SeatLooks {
  const { t, category } = useSeatingWords()
  const locale = useLocale()
  const [memory] = useState<{ looks: SeatLooks }>({ looks: {} })
  return useMemo(() => {
    const problems = new Set(plan.findings.flatMap((finding) => (blocksPublishing(finding) ? finding.seatIds : [])))
    const spoken = (person: SeatingPerson): string =>
      phrases([person.shownName, person.groupName || category(person.category)], locale)
    const input = {
      seats,
      people,
      groupPlace,
      problems,
      only,
      spoken,
      holds: plan.holds,
      reserves: plan.reserves,
      companion: t("companionSeat"),
      reserve: t("reserve.mark"),
      spokenReserve: (groupId: string) =>
        t("reserve.spoken", { group: plan.groups.find(({ id }) => id === groupId)?.name ?? "" }),
    }
    // Only a cache: the result does not depend on it.
    memory.looks = seatLooks(input, memory.looks)
    return memory.looks
  }, [
    memory,
    plan.findings,
    plan.holds,
    plan.reserves,
    plan.groups,
    seats,
    people,
    groupPlace,
    only,
    t,
    locale,
    category,
  ])
}
