"use client"

import type { OpenDialog } from "./editor-dialogs"
import type { Hand } from "./hand/make-hand"
import { useHandState } from "./hand-store"
import { PersonPanel } from "./person-panel"
import { PersonRequirements } from "./person-requirements"
import type { SeatScene } from "./scene"
import { SelectionPanel } from "./selection-panel"

/** The selected person (or empty seat), or several. */
export function ChosenPanel({
  scene,
  hand,
  open,
}: {
  scene: SeatScene
  hand: Hand
  open: (dialog: OpenDialog) => void
}) {
  const { plan, index, people, groupPlace, mayEdit, seatOf, bindings } = scene
  const selectedId = useHandState(hand.store, (state) => state.selectedId)
  const selectedSeat = useHandState(hand.store, (state) => state.selectedSeat)
  const several = useHandState(
    hand.store,
    ({ chosen }) => chosen.size > 1 && [...chosen].filter((seatId) => index.taken.has(seatId)).length > 1,
  )
  if (several) return <SelectionPanel scene={scene} hand={hand} open={open} />
  const selected = selectedId === null ? undefined : people.get(selectedId)
  const place = selectedId === null ? undefined : index.placeOf.get(selectedId)
  const reserve = selected ? undefined : plan.reserves.find(({ seatId }) => seatId === selectedSeat)
  return (
    <PersonPanel
      person={selected}
      place={place}
      seat={seatOf.get((selected ? place?.seatId : selectedSeat) ?? "")}
      geometry={plan.geometry}
      keptFor={plan.groups.find(({ id }) => id === reserve?.groupId)?.name ?? null}
      requirements={selected ? <PersonRequirements id={selected.id} bindings={bindings} /> : null}
      groupPlace={
        selected?.category === "DEPUTY" && selected.groupId ? (groupPlace.get(selected.groupId) ?? null) : null
      }
      mayEdit={mayEdit}
      onMove={() => selectedId && open({ kind: "move", ids: [selectedId] })}
      onCarry={() => selectedId && hand.pickUp(selectedId, [selectedId])}
      onLock={(locked) => selectedId && hand.lock([selectedId], locked)}
      onUnseat={() => selectedId && hand.unseat([selectedId])}
    />
  )
}
