import type { Prepared, Slot } from "../prepare"

/** True when `slot` would come before the meeting in the sorted list of slots. */
export function comesBefore(slot: Slot, edited: Slot, prepared: Prepared): boolean {
  if (slot.from !== edited.from) return slot.from < edited.from
  if (slot.to !== edited.to) return slot.to < edited.to
  return !slot.meeting || (prepared.order.get(slot.id) ?? 0) < (prepared.order.get(edited.id) ?? 0)
}
