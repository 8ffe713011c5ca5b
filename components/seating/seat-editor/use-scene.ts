"use client"

import { useMemo } from "react"
import { groupPlaces } from "@/lib/core/venues/rules/group-colours"
import type { SeatScene } from "./scene"
import type { SeatEditorProps } from "./types"
import { usePlacing } from "./use-placing"
import { usePlan } from "./use-plan"
import { type Steps, useSteps } from "./use-steps"

/** Prepares the plan for the screen: unpacked, with own steps applied, ready for queries. */
export function useScene({
  eventId,
  sent,
  title,
  mayEdit,
  actions,
  undoable,
}: Pick<SeatEditorProps, "eventId" | "sent" | "title" | "mayEdit" | "actions" | "undoable">): {
  scene: SeatScene
  steps: Steps
} {
  const plan = usePlan(sent)
  const seatOf = useMemo(() => new Map(plan.geometry.seats.map((seat) => [seat.id, seat])), [plan.geometry])
  const people = useMemo(() => new Map(plan.people.map((person) => [person.id, person])), [plan.people])
  const groupPlace = useMemo(() => groupPlaces(plan.groups), [plan.groups])
  const steps = useSteps({ eventId, plan, actions, undoable })
  const { seats } = steps
  const placing = usePlacing({ plan, seatOf, seats, people })
  return { scene: { eventId, title, mayEdit, plan, seats, people, seatOf, groupPlace, ...placing }, steps }
}
