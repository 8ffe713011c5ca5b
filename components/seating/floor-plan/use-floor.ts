"use client"

import { useMemo, useState } from "react"
import { useUndoKeys } from "@/components/core/undo/use-undo-keys"
import { useLive } from "@/components/seating/seat-editor/use-live"
import { usePlan } from "@/components/seating/seat-editor/use-plan"
import { useSteps } from "@/components/seating/seat-editor/use-steps"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useToast } from "@/components/ui/toasts"
import { toFloorPlan } from "@/lib/core/venues/rules/floor-plan/convert"
import { applyFloorEdit } from "@/lib/core/venues/rules/floor-plan/edit"
import { floorObjects } from "@/lib/core/venues/rules/floor-plan/objects"
import { findOverlaps } from "@/lib/core/venues/rules/floor-plan/overlaps"
import type { FloorEdit } from "@/lib/core/venues/schema/floor-plan"
import { groupedBy } from "@/lib/kernel/grouped"
import { geometryOf } from "@/lib/seating/rules/sent-plan"
import type { SeatingPlanDto } from "@/lib/seating/schema"
import { holderId } from "./holder"
import type { FloorDialog, FloorPlanProps, Selection } from "./types"
import { useGuests } from "./use-guests"

/** The room on screen: as the page has read it, with the edits made since. */
function useRoom({ description: stored, closed }: SeatingPlanDto, edits: readonly FloorEdit[]) {
  const state = useMemo(() => JSON.stringify([stored, closed, edits]), [stored, closed, edits])
  // biome-ignore lint/correctness/useExhaustiveDependencies: the text holds all three, and equal ones give the same room
  return useMemo(() => {
    const description = edits.reduce((now, edit) => {
      const edited = applyFloorEdit(now, edit)
      return edited.ok ? edited.value : now
    }, toFloorPlan(stored))
    const geometry = geometryOf({ description, closed })
    const objects = floorObjects(description)
    return {
      description,
      geometry,
      objects,
      objectOf: new Map(objects.map((object) => [object.id, object])),
      overlaps: findOverlaps(objects),
      chairOf: new Map(geometry.seats.map((seat) => [seat.id, seat])),
      /** By the id of their table or block. */
      chairsOf: groupedBy(geometry.seats, holderId),
    }
  }, [state])
}

/** All that the parts of the floor plan share. */
export function useFloor(props: FloorPlanProps) {
  const { eventId, sent, data, mayEdit, actions, undoable, seatId } = props
  const plan = usePlan(sent)
  const steps = useSteps({ eventId, plan, actions, undoable })
  const room = useRoom(plan, steps.edits)
  const people = useGuests(plan, data.guests)
  const tell = useToast()
  const refusalWords = useRefusalWords()
  useUndoKeys(steps.history, mayEdit)
  const sitting = useMemo(() => {
    const seats = steps.seats.filter((seat) => room.chairOf.has(seat.seatId))
    const placeOf = new Map(seats.map((seat) => [seat.participationId, seat]))
    const guestAt = new Map(seats.map((seat) => [seat.seatId, people.guests.get(seat.participationId)]))
    const waiting = [...people.guests.values()].filter(({ id, attends }) => attends && !placeOf.has(id))
    return { seats, placeOf, guestAt, waiting }
  }, [steps.seats, room, people])
  const [selection, select] = useState<Selection>(() => {
    const guest = sitting.guestAt.get(seatId ?? "")
    return guest ? { kind: "person", id: guest.id } : seatId ? { kind: "chair", id: seatId } : null
  })
  const [dialog, open] = useState<FloorDialog>(null)
  const [query, setQuery] = useState("")
  return {
    ...props,
    ...room,
    ...people,
    ...sitting,
    plan,
    steps,
    selection,
    select,
    dialog,
    open,
    query,
    setQuery,
    live: useLive(eventId, plan, steps),
    target: { eventId, planId: plan.id },
    /** Sessions that follow another's seats also follow its layout. */
    mayDraw: mayEdit && plan.hallFrom === null,
    /** Shows and saves an edit of the room. False if it is refused. */
    edit: (edit: FloorEdit): boolean => {
      const edited = applyFloorEdit(room.description, edit)
      if (edited.ok) steps.make({ kind: "layout", edit })
      else tell(refusalWords(edited.refusal), "refused")
      return edited.ok
    },
  }
}
export type Floor = ReturnType<typeof useFloor>
