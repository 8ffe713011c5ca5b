"use client"

import { useMemo } from "react"
import type { HallGeometry } from "@/lib/core/venues/schema"
import { comparePlans, type PlanComparison } from "@/lib/seating/rules/plan-differences"
import type { SeatingSeat, SeatTaken } from "@/lib/seating/schema"

/** The differences between another version and the plan on screen, updated while editing; null = no comparison. */
export const useCompare = (
  geometry: HallGeometry,
  seats: readonly SeatingSeat[],
  other: readonly SeatTaken[] | null,
): PlanComparison | null =>
  useMemo(
    () =>
      other &&
      comparePlans(
        other,
        seats,
        geometry.seats.map((seat) => seat.id),
      ),
    [geometry, seats, other],
  )
