/** What a seat shows besides its position. A seat without a look is empty. */
export type SeatLook = {
  /** A name or a word (请假). Long ones are condensed. Without it the seat shows its number. */
  text?: string
  /** The delegation's position in the event's order, for colour and pattern; null = none. */
  groupIndex?: number | null
  /** An empty reserved seat: only the outline has the delegation's colour. */
  kept?: boolean
  locked?: boolean
  /** A short note beside the number if there is space (团长, 陪同). */
  note?: string
  emphasis?: "selected" | "target" | "found" | "problem"
  /** Faded, to highlight other seats. */
  faded?: boolean
  /** Read by screen readers after the seat's name. */
  spoken?: string
}

export const sameLook = (a: SeatLook | undefined, b: SeatLook | undefined): boolean =>
  a === b ||
  (a?.text === b?.text &&
    a?.groupIndex === b?.groupIndex &&
    a?.kept === b?.kept &&
    a?.locked === b?.locked &&
    a?.note === b?.note &&
    a?.emphasis === b?.emphasis &&
    a?.faded === b?.faded &&
    a?.spoken === b?.spoken)
