import type { HallDescription, HallSaved, OpenDays, RoomLayout, SketchRead } from "@/lib/core/venues/schema"
import type { Outcome } from "@/lib/kernel/outcome"

type Action<I, T> = (input: I) => Promise<Outcome<T>>

type RoomFields = {
  id?: string
  venueId: string
  name: string
  floor: string
  layouts: RoomLayout[]
  equipment: string[]
  opensAt: number
  closesAt: number
  setUpMinutes: number
  clearAwayMinutes: number
  openDays: OpenDays
  bookable: boolean
  needsApproval: boolean
  keeperId: string | null
  freeAfterMinutes: number
}

/** A user who can be the keeper of a room. */
export type Keeper = { id: string; name: string }

/** The server actions of the page of venues. */
export type VenueActions = {
  saveVenue: Action<{ id?: string; name: string; address: string }, { id: string }>
  deleteVenue: Action<{ venueId: string }, null>
  saveRoom: Action<RoomFields, { id: string }>
  copyRoom: Action<{ roomId: string; name: string }, { id: string }>
  deleteRoom: Action<{ roomId: string }, null>
  setTravel: Action<{ fromVenueId: string; toVenueId: string; minutes: number | null; both: boolean }, null>
}

export type HallActions = {
  saveHall: Action<
    { roomId: string; description: HallDescription; confirmed: boolean; readAt: string | null },
    HallSaved
  >
  deleteHall: Action<{ roomId: string }, null>
  readSketch: Action<{ file: File }, SketchRead | { json: string }>
}

export type NamedLayoutActions = {
  rename: Action<{ id: string; name: string }, null>
  remove: Action<{ id: string }, null>
}
