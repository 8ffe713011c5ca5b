"use client"

import { useMemo } from "react"
import type { HallGeometry } from "@/lib/core/venues/schema"
import { geometryOf, type SentPlan, unpacked } from "@/lib/seating/rules/sent-plan"
import type { SeatingPlanDto } from "@/lib/seating/schema"

/**
 * The plan with its hall. The page is read again after every step, but the geometry is computed again only when the
 * hall has changed.
 */
export function usePlan(sent: SentPlan): SeatingPlanDto {
  const { description, closed } = sent
  const hall = useMemo(() => JSON.stringify([description, closed]), [description, closed])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the text is the description; equal ones give the same hall
  const geometry = useMemo<HallGeometry>(() => geometryOf(sent), [hall])
  return useMemo(() => {
    const { packed, ...rest } = sent
    return { ...rest, ...unpacked(packed), geometry }
  }, [sent, geometry])
}
