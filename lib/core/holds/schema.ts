/**
 * The `role` of a meeting's hold that keeps a room for what was published, where the draft has left it. Its time is fixed:
 * set-up and clear-away are part of it, and it may be only what the draft's own holds leave over.
 */
export const AS_PUBLISHED = "PUBLISHED"

/** The `cause` of what a car's trip holds. The `role` of a rider's hold is the id of the meeting that the ride serves, if any. */
export const TRIP = "TRIP"

/** The `role` of an appointment during which its person is absent from the office, as on a sick day. */
export const ABSENT = "ABSENT"

/** An absence from the whole office. `id`: its hold. */
export type TimeAway = { readonly id: string; readonly personId: string; readonly from: Date; readonly to: Date }

/** The `cause` of a person's time that another office has. `title` names that office, and `createdAt` says when it was true. */
export const NEIGHBOUR = "NEIGHBOUR"

/**
 * Why a room cannot be held: who has it, from when until when (set-up and clear-away included), or that the holder is
 * unknown.
 */
export type HoldRefusal =
  | {
      readonly code: "room_taken"
      readonly room: string
      readonly by: string
      readonly from: string
      readonly until: string
    }
  | { readonly code: "room_contended" }
