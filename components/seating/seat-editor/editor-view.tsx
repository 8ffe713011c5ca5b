"use client"

import { type RefObject, useCallback, useMemo } from "react"
import type { HallView } from "@/lib/core/venues/rules/view"
import type { Seat } from "@/lib/core/venues/schema"
import type { PlanComparison } from "@/lib/seating/rules/plan-differences"
import type { OpenDialog } from "./editor-dialogs"
import { groupLabels } from "./group-labels"
import type { Hand } from "./hand/make-hand"
import { PlanTable } from "./plan-table"
import type { SeatScene } from "./scene"
import { SeatCanvas, type SeatCanvasHandle } from "./seat-canvas"
import type { SeatDrag } from "./use-drag"
import { useSeatKeys } from "./use-keys"
import { useLooks } from "./use-looks"
import { useSeatingWords } from "./use-words"

/** The plan as a drawing or as a list. */
export function EditorView({
  scene,
  hand,
  drag,
  canvas,
  view,
  list,
  only,
  flashed,
  comparison,
  onListed,
  open,
}: {
  scene: SeatScene
  hand: Hand
  drag: SeatDrag
  canvas: RefObject<SeatCanvasHandle | null>
  view: HallView
  list: boolean
  /** The highlighted delegation; null = all. */
  only: string | null
  /** Seats that somebody else has just changed. */
  flashed: readonly string[]
  comparison: PlanComparison
  /** Somebody was selected in the list. */
  onListed: (participationId: string) => void
  open: (dialog: OpenDialog) => void
}) {
  const { plan, seats, people, groupPlace, index, mayEdit, title } = scene
  const { t } = useSeatingWords()
  const looks = useLooks(plan, seats, people, groupPlace, only)
  const labels = useCallback(
    (known: ReadonlyMap<string, Seat>) => groupLabels(seats, known, people, plan.groups),
    [seats, people, plan.groups],
  )
  const marks = useMemo(
    () => ({
      store: hand.store,
      placeOf: index.placeOf,
      flashed,
      differences: [...comparison.moved, ...comparison.came, ...comparison.left],
    }),
    [hand.store, index, flashed, comparison],
  )
  const onKey = useSeatKeys({
    hand,
    geometry: plan.geometry,
    takenBy: (seatId) => index.taken.get(seatId)?.participationId,
    isLocked: (id) => index.placeOf.get(id)?.locked ?? false,
    mayEdit,
    canvas,
    open,
  })
  if (list)
    return <PlanTable {...{ scene, hand }} onSelect={onListed} onMove={(id) => open({ kind: "move", ids: [id] })} />
  return (
    <SeatCanvas
      ref={canvas}
      {...{ view, looks, marks, labels, onKey }}
      geometry={plan.geometry}
      title={t("mapTitle", { title })}
      onSeat={hand.onSeat}
      onRow={(row, adding) =>
        hand.choose(
          row.map((seat) => seat.id),
          adding,
        )
      }
      onMarquee={hand.choose}
      onWalk={hand.onWalk}
      onHover={hand.point}
      onGrip={(seatId, event) => {
        const taken = index.taken.get(seatId)
        const { tool, carried } = hand.store.get()
        if (!taken || !mayEdit || tool !== "select" || carried) return false
        drag.begin(event, hand.asBlock(taken.participationId))
        return true
      }}
    />
  )
}
