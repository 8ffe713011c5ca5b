"use client"

import { useLive } from "@/components/seating/seat-editor/use-live"
import { useSteps } from "@/components/seating/seat-editor/use-steps"
import type { Undoable } from "@/lib/core/undo-steps/schema"
import type { SeatingPlanDto, SeatMove } from "@/lib/seating/schema"
import type { TableActions } from "./types"

/**
 * The plan on screen and its steps: shown at once, saved in order, reverted one by one when refused, with undo. Changes
 * of others appear within two seconds (`news` names them).
 */
export function useTableMoves(eventId: string, plan: SeatingPlanDto, actions: TableActions, undoable: Undoable | null) {
  const steps = useSteps({ eventId, plan, actions, undoable })
  const { news } = useLive(eventId, plan, steps)
  return {
    seats: steps.seats,
    news,
    history: steps.history,
    make: (moves: SeatMove[]) => steps.make({ kind: "move", moves }),
    lock: (participationId: string, locked: boolean) =>
      steps.make({ kind: "lock", participationIds: [participationId], locked }),
  }
}
