"use client"

import { useMemo, useState } from "react"
import { useUndoKeys } from "@/components/core/undo/use-undo-keys"
import { usePlan } from "@/components/seating/seat-editor/use-plan"
import type { Undoable } from "@/lib/core/undo-steps/schema"
import { groupPlaces } from "@/lib/core/venues/rules/group-colours"
import { hallRows, placeIndex } from "@/lib/seating/rules/placing"
import type { SentPlan } from "@/lib/seating/rules/sent-plan"
import type { TableActions, TablesData } from "./types"
import { useHand } from "./use-hand"
import { useSearch } from "./use-search"
import { useTableMoves } from "./use-table-moves"
import { useTables } from "./use-tables"

type Input = {
  eventId: string
  sent: SentPlan
  data: TablesData
  mayEdit: boolean
  actions: TableActions
  undoable: Undoable | null
}

/**
 * The data of the page of tables: the plan with own steps, or during a preview the plan found by the search
 * (`preview`), which cannot be edited.
 */
export function useTableScene({ eventId, sent, data, mayEdit, actions, undoable }: Input) {
  const plan = usePlan(sent)
  const moves = useTableMoves(eventId, plan, actions, undoable)
  const search = useSearch()
  const { built, now, findings, found } = useTables(plan, data, moves.seats, search.run)
  const [shown, setShown] = useState<"now" | "found">("found")
  const preview = found && shown === "found" ? found : null
  useUndoKeys(moves.history, mayEdit && !preview)
  const mayChange = mayEdit && !preview

  const rows = useMemo(() => hallRows(plan.geometry), [plan.geometry])
  const seatOf = useMemo(() => new Map(plan.geometry.seats.map((seat) => [seat.id, seat])), [plan.geometry])
  const people = useMemo(() => new Map(plan.people.map((person) => [person.id, person])), [plan.people])
  const groups = useMemo(() => groupPlaces(plan.groups), [plan.groups])
  const tableOf = useMemo(() => new Map(built.rings.map((ring) => [ring.table.id, ring])), [built])
  const dietOf = useMemo(
    () => new Map(data.settings.diets.map(({ tableId, diet }) => [tableId, diet])),
    [data.settings],
  )
  const standing = useMemo(() => placeIndex(seatOf, rows, moves.seats), [seatOf, rows, moves.seats])
  const seats = preview?.seats ?? moves.seats
  const index = useMemo(
    () => (seats === moves.seats ? standing : placeIndex(seatOf, rows, seats)),
    [seats, moves.seats, standing, seatOf, rows],
  )
  const hand = useHand({ index: standing, people, mayEdit: mayChange, make: moves.make })
  return {
    plan,
    data,
    mayEdit,
    mayChange,
    moves,
    search,
    built,
    now,
    findings,
    found,
    shown,
    setShown,
    preview,
    people,
    groups,
    tableOf,
    dietOf,
    seats,
    index,
    hand,
  }
}
export type TableScene = ReturnType<typeof useTableScene>
