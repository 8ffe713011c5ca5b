"use client"

import { type ReactNode, type Ref, useMemo } from "react"
import { whyUnseated } from "@/lib/seating/rules/beside"
import type { PlanComparison } from "@/lib/seating/rules/plan-differences"
import type { SeatingFinding } from "@/lib/seating/schema"
import { ChosenPanel } from "./chosen-panel"
import { ComparePanel } from "./compare-panel"
import type { OpenDialog } from "./editor-dialogs"
import { Findings } from "./findings"
import type { Hand } from "./hand/make-hand"
import { useHandState } from "./hand-store"
import type { SeatScene } from "./scene"
import { Tray } from "./tray"
import type { ComparedWith } from "./types"
import type { SeatDrag } from "./use-drag"
import { useSeatingWords } from "./use-words"

/**
 * Beside the drawing: the selected person with the reason for the seat, a late change, people without a seat, findings,
 * and the differences from another version.
 */
export function SideColumn({
  scene,
  hand,
  drag,
  open,
  compared,
  onFinding,
  onPerson,
  late,
  shared,
  ref,
}: {
  scene: SeatScene
  hand: Hand
  drag: SeatDrag
  open: (dialog: OpenDialog) => void
  compared: {
    versions: readonly { value: string; title: string }[]
    against: ComparedWith | null
    comparison: PlanComparison
  }
  onFinding: (finding: SeatingFinding) => void
  onPerson: (participationId: string) => void
  /** Shown below the selected person: what happened to them. */
  late: ReactNode
  /** Shown at the end: the shared hall. */
  shared: ReactNode
  ref: Ref<HTMLDivElement>
}) {
  const { eventId, plan, people, seatOf } = scene
  return (
    <div ref={ref} className="flex min-w-0 flex-col gap-3">
      <ChosenPanel scene={scene} hand={hand} open={open} />
      {late}
      <HandTray scene={scene} hand={hand} onGrip={drag.begin} />
      <Findings eventId={eventId} findings={plan.findings} onShow={onFinding} />
      <ComparePanel {...compared} people={people} seatOf={seatOf} onPerson={onPerson} />
      {shared}
    </div>
  )
}

/** The participants who have no seat on screen, and why. */
function HandTray({ scene, hand, onGrip }: { scene: SeatScene; hand: Hand; onGrip: SeatDrag["begin"] }) {
  const { plan, index, mayEdit } = scene
  const { t } = useSeatingWords()
  const carried = useHandState(hand.store, (state) => state.carried)
  const tray = useMemo(
    () => plan.people.filter((person) => person.attends && !index.placeOf.has(person.id)),
    [plan.people, index],
  )
  const full = useMemo(
    () => tray.length > 0 && !plan.geometry.seats.some((seat) => !seat.blocked && !index.taken.has(seat.id)),
    [tray, plan.geometry, index],
  )
  return (
    <Tray
      people={tray}
      why={(person) => {
        const why = whyUnseated(plan, person, full)
        return why === null ? "" : t(`tray.why.${why}`)
      }}
      carriedIds={carried?.ids ?? []}
      mayEdit={mayEdit}
      onPick={hand.onTray}
      onPickMany={(ids) => ids[0] !== undefined && hand.pickUp(ids[0], ids)}
      onGrip={(id, event) => {
        if (mayEdit && event.pointerType !== "touch" && event.button === 0) onGrip(event, [id])
      }}
    />
  )
}
