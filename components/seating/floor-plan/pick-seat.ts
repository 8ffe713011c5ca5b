import type { Commands } from "./use-commands"
import type { Floor } from "./use-floor"

/** A click on a seat selects its guest. An empty one is given to the selected guest, or else is selected itself. */
export function pickSeat(
  { guestAt, selection, select, mayEdit }: Floor,
  { place, partyOf }: Commands,
  seatId: string,
): void {
  const guest = guestAt.get(seatId)
  if (guest) select({ kind: "person", id: guest.id })
  else if (!mayEdit || selection?.kind !== "person") select({ kind: "chair", id: seatId })
  else if (place(partyOf(selection.id), { seatId })) select(null)
}
