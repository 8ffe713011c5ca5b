"use client"

import { useMemo } from "react"
import { LateChangePanel } from "@/components/seating/seat-change/late-change-panel"
import type { LateChangePanelProps } from "@/components/seating/seat-change/panel-props"
import type { Hand } from "./hand/make-hand"
import { useHandState } from "./hand-store"
import type { SeatScene } from "./scene"

/** The late change for the selected people: those on the selected seats, or a selected person without a seat. */
export function ChosenChange({
  scene: { eventId, title, people, seatOf, index },
  hand,
  ...rest
}: { scene: SeatScene; hand: Hand } & Pick<LateChangePanelProps, "planId" | "slot" | "onChanging">) {
  const chosen = useHandState(hand.store, (state) => state.chosen)
  const selectedId = useHandState(hand.store, (state) => state.selectedId)
  const seatId = useHandState(hand.store, (state) => state.selectedSeat)
  const ids = useMemo(() => {
    const seated = [...chosen].flatMap((id) => index.taken.get(id)?.participationId ?? [])
    return seated.length > 0 || selectedId === null ? seated : [selectedId]
  }, [chosen, selectedId, index])
  return (
    <LateChangePanel
      {...{ ...rest, eventId, title, people, seatOf, seatId }}
      participationIds={ids}
      placeOf={index.placeOf}
    />
  )
}
