/** In the order of the page of links. */
export const LINK_KINDS = [
  "standing",
  "personal",
  "calendar",
  "programme",
  "door",
  "device",
  "screen",
  "neighbour",
  "request",
] as const

/** Something that lets its holder in without an account. It never holds the address. */
export type LiveLink = {
  readonly id: string
  readonly kind: (typeof LINK_KINDS)[number]
  /** The name of a person, a unit, a room or a device. "" for the calendar of an event. */
  readonly holder: string
  readonly personId?: string
  readonly event?: { readonly id: string; readonly title: string }
  /** How its successor reaches the holder. "none": its event is over or not announced, so nobody waits for it. */
  readonly handOver: "message" | "byHand" | "none"
  /** The page that shows its address. */
  readonly href: string
  /** Left out where `LinkUse` has it. */
  readonly usedAt?: Date | null
  /** A standing link with a stored limit, which does not open all that is its holder's. */
  readonly isLimited?: boolean
}
