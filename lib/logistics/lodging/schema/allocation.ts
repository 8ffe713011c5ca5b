import type { Nights, Sex } from "../schema"

/** Somebody to be lodged. Without a sex they can only have a room alone. */
export type Guest = Nights & {
  readonly id: string
  readonly sex: Sex | null
  /** Their delegation; "" for none. */
  readonly group: string
  readonly single: boolean
  readonly stepFree: boolean
  /** The room that they have so far. */
  readonly roomId?: string
  /** fixed: they stay there if they fit. changed: their own need differs, so they move before their room-mate does. */
  readonly hold?: "fixed" | "changed"
}

export type GuestRoom = {
  readonly id: string
  readonly hotelId: string
  readonly floor: string
  readonly beds: number
  readonly stepFree: boolean
  /** Nights on which it cannot be had. */
  readonly taken?: readonly Nights[]
}

/** The id of their room by the id of each guest who is lodged. */
export type Allocation = ReadonlyMap<string, string>

/** Why one guest cannot have one room. `night`: the first on which that is so. */
export type Hindrance =
  | { readonly cause: "no_sex" | "not_step_free" }
  | {
      readonly cause: "other_event" | "other_sex" | "has_single" | "needs_single" | "room_full"
      readonly night: string
    }

/** Why a guest has no room at all. */
export type Shortage =
  | { readonly cause: "no_sex" | "no_rooms" | "no_step_free_room" | "no_one_room" }
  | { readonly cause: "step_free_full" | "no_empty_room" | "beds_full" | "beds_of_others"; readonly night: string }
