/** The facts about a room that bookings need. */
export type RoomFacts = {
  id: string
  venueId: string
  /** "云溪宾馆·第一会议室" */
  title: string
  opensAt: number
  closesAt: number
  openDays: string
  setUpMinutes: number
  clearAwayMinutes: number
  bookable: boolean
  needsApproval: boolean
  keeperId: string | null
  freeAfterMinutes: number
  /** Changes with the room and with whoever waits for it. */
  revision: number
}

/** A hold of a room from the ledger. Minutes include set-up and clear-away. */
export type Standing = {
  id: string
  roomId: string
  from: number
  to: number
  cause: string
  causeId: string
  role?: string
  title: string
  confidential: boolean
  exclusive: boolean
  eventId: string | null
  createdById: string
}

/** The slot with set-up and clear-away. */
export const holdWithMargins = (room: RoomFacts, slot: { from: number; to: number }): { from: number; to: number } => ({
  from: slot.from - room.setUpMinutes,
  to: slot.to + room.clearAwayMinutes,
})
