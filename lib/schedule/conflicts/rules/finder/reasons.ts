import type { Interval } from "@/lib/kernel/interval"

/** An advantage of a room. */
export type ForReason =
  | { code: "here" }
  | { code: "seats"; capacity: number; expected: number; layout: string }
  | { code: "equipment"; has: readonly string[] }
  /** Free with set-up and clear-away, and nothing directly before or after. */
  | { code: "clear"; setUp: number; clearAway: number }
  /** Minutes from where most of its people are before or after. `roomId`: that room, when known. */
  | { code: "near"; roomId: string | null; venueId: string; minutes: number; sameFloor: boolean; sameVenue: boolean }
  /** The number of other meetings of the same people in this room. */
  | { code: "used_before"; times: number }

/** A drawback of a room. Times are minutes since the epoch. */
export type AgainstReason =
  /** `by` "" = the title is withheld. `marginOnly`: only set-up and clear-away overlap. */
  | { code: "room_taken"; by: string; from: number; until: number; marginOnly: boolean }
  | { code: "room_closed"; opensAt: number; closesAt: number }
  | { code: "day_off"; day: string; name: string }
  | { code: "too_small"; short: number; capacity: number; expected: number }
  | { code: "no_layout"; layout: string; instead: string }
  | { code: "lacks"; missing: readonly string[] }
  /** People come from, or go on to, a place that is too far away. */
  | { code: "too_far"; people: number; title: string; venueId: string; needed: number; gap: number }
  | { code: "not_bookable" }
  | { code: "needs_approval" }
  /** Free if the meeting begins this many minutes later. */
  | { code: "free_later"; wait: number; by: string }
  | { code: "roomy"; spare: number }

/** fits: suitable. near: one condition is slightly missed. no: unsuitable. */
export type Verdict = "fits" | "near" | "no"

/** A room with its advantages and drawbacks for a request. */
export type RoomFit = {
  roomId: string
  verdict: Verdict
  /** The time: as requested, or a little later if the room is free only then. */
  slot: Interval
  layout: string
  capacity: number
  expected: number
  /** Average minutes of travel from the previous place and to the next one. */
  way: number
  sameFloor: boolean
  sameVenue: boolean
  reasons: readonly ForReason[]
  against: readonly AgainstReason[]
}

/** A drawback of a time, whatever the room. */
export type TimeReason =
  | { code: "required_busy"; people: number; title: string; asOf?: number; roster: readonly number[] }
  | { code: "optional_busy"; people: number }
  /** It would run beside this session, and one of the two (`own`: only the request) is for all. */
  | { code: "for_all"; title: string; own: boolean }
  /** People who can come now are not at the event then. */
  | { code: "away"; people: number }
  | { code: "against_parent"; title: string }
  /** It must come after another meeting, or (`before`) end before it. */
  | { code: "order"; title: string; before: boolean }
  | { code: "meal"; name: string }
  | { code: "outside_hours" }
  /** Possible, but before 8:00 or after 18:00. */
  | { code: "off_hours" }
  | { code: "off_programme" }
  /** Leaves time for the meal, but not at the usual hour. */
  | { code: "meal_moved"; name: string }
  | { code: "other_day" }
  | { code: "day_off"; day: string; name: string }
  | { code: "no_room" }
  | { code: "too_far"; people: number; title: string }
  | { code: "needs_approval" }
