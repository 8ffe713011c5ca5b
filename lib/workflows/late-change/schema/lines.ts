import type { AnswerLine, Named } from "@/lib/core/contracts/change"
import type { Sentence } from "@/lib/kernel/sentence"
import type { Worded } from "@/lib/kernel/worded"
import type { ChangeMethod } from "@/lib/seating/schema/change"
import type { SeatLabel } from "@/lib/session/itineraries/schema"

/** One meeting a change touches. `when`: its start (UTC instant, ISO); null = not scheduled. */
export type MeetingTouched = { readonly meetingId: string; readonly title: string; readonly startsAt: string | null }

/** A rostrum row before and after, from the left of the hall. Null: an empty seat. */
export type RowStrip = {
  readonly labels: readonly string[]
  readonly before: readonly (Named | null)[]
  readonly after: readonly (Named | null)[]
}

/** The card of one person: from a seat to a seat; null = a new card, or one that is taken away. The same seat: printed anew. */
export type CardLine = {
  readonly participationId: string
  readonly name: string
  readonly from: SeatLabel | null
  readonly to: SeatLabel | null
}

export type SeatsLine = MeetingTouched & {
  readonly planId: string
  /** The meeting whose hall seats this one shares and follows; then no cards are moved for it. */
  readonly follows: string | null
  /** "print": nobody moves, but the card says something else. */
  readonly method: ChangeMethod | "none" | "print"
  /** In walking order. */
  readonly cards: readonly CardLine[]
  readonly strip: RowStrip | null
  /** The other solutions, with their number of cards. */
  readonly others: readonly { readonly method: ChangeMethod; readonly cards: number }[]
}

/** Where a meeting is: UTC minutes, and the room as people call it ("" = none). */
export type PlaceOf = {
  readonly from: number | null
  readonly to: number | null
  readonly roomId: string | null
  readonly room: string
}

/** A meeting that goes to another time or room. */
export type PlaceLine = MeetingTouched & {
  readonly revision: number
  readonly was: PlaceOf
  readonly is: PlaceOf
  /** Its unpublished place in the draft, which this move replaces. */
  readonly drafted?: PlaceOf
  /** Why it has to move; empty for the meeting that was asked to. */
  readonly why: readonly Sentence[]
}

/** A seating plan that goes to another hall with its meeting. `anew`: everybody is seated again, not only carried over. */
export type HallLine = MeetingTouched & {
  readonly planId: string
  /** "": the new room has no drawn hall and gets none, so nobody has a seat. */
  readonly hall: string
  readonly anew: boolean
  readonly seated: number
  readonly unseated: number
}

/** What moving meetings brings: where they go, and their seats. */
export type PlacesLines = { readonly places: readonly PlaceLine[]; readonly halls: readonly HallLine[] }

/** The lines of one responder. `by`: "<noun>.<responder>". */
export type AnswerPart = {
  readonly by: string
  readonly title: Worded
  readonly lines: readonly AnswerLine[]
}

/** Some people; the first of them by name. */
export type Several = { readonly count: number; readonly names: readonly string[] }

/** What one change touches, in all areas. */
export type ChangeLines = PlacesLines & {
  readonly meetings: readonly MeetingTouched[]
  readonly seats: readonly SeatsLine[]
  readonly answers: readonly AnswerPart[]
}
