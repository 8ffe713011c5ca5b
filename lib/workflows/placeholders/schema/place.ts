import type { seatValues } from "@/lib/core/venues/rules/seat-name"

/** 未报, 已报, 替会, 请假, 已到, 缺席. */
export type PlaceState = "unnamed" | "named" | "substitute" | "leave" | "present" | "absent"

/** One row of the table of places. */
export type PlaceRow = {
  /** The participation. It stays the same when the place changes hands. */
  readonly id: string
  /** The participation of whoever comes: an approved substitute has one of their own. */
  readonly attendeeId: string
  /** False for somebody who was invited by name, such as the office's own leaders. `unit` is then their employer. */
  readonly isUnitPlace: boolean
  readonly unit: string
  readonly askedFor: string
  /** The unit's head, if they are who is asked for and hold no other place; else "". */
  readonly expectedName: string
  readonly expectedPost: string
  readonly isObserver: boolean
  /** Whoever comes joins a small meeting by its link. */
  readonly isOnline: boolean
  /** "" until the place is named. */
  readonly name: string
  readonly post: string
  /** The person for whom `name` stands in. It stays filled in after check-in. */
  readonly inPlaceOf: string
  /** Of the leave or the substitution. It is withheld from those who may not read it, and is never printed. */
  readonly reason: string
  readonly state: PlaceState
  /** A request for leave or a substitute that waits for approval. Until then the place is expected. */
  readonly request: { readonly answer: "LEAVE" | "SUBSTITUTE"; readonly substituteName: string } | null
  /** Whether somebody who is invited by name has said yes. Absent until the notice has asked them. */
  readonly hasAccepted?: boolean
  readonly liaison: { readonly name: string; readonly phone: string } | null
  readonly seat: ReturnType<typeof seatValues> | null
}
