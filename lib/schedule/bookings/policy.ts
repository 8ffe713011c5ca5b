import { type Actor, isLinkHolder } from "@/lib/kernel/actor"

/** The keeper of the room and the person who booked it. Permissions depend on them. */
export type BookingStanding = { bookedById: string; keeperId: string | null }

const isChief = (actor: Actor): boolean =>
  actor.kind === "system" || (actor.kind === "user" && (actor.role === "ADMINISTRATOR" || actor.role === "ORGANISER"))
const isMe = (actor: Actor, userId: string | null): boolean => actor.kind === "user" && actor.id === userId

/** All users see when rooms are taken, because rooms belong to the office. Delegates do not. */
export const mayReadBookings = (actor: Actor): boolean => !isLinkHolder(actor)

/** Administrators, organisers and clerks may book rooms. Checkers and door staff may only read. */
export const mayBook = (actor: Actor): boolean => isChief(actor) || (actor.kind === "user" && actor.role === "CLERK")

/**
 * 审批: the keeper of the room, organisers and administrators approve bookings. Their own bookings need no approval.
 */
export const mayDecide = (actor: Actor, keeperId: string | null): boolean =>
  isChief(actor) || (keeperId !== null && isMe(actor, keeperId))

/** The person who booked, the keeper, organisers and administrators may change, cancel and extend a booking. */
export const mayChangeBooking = (actor: Actor, { bookedById, keeperId }: BookingStanding): boolean =>
  isMe(actor, bookedById) || mayDecide(actor, keeperId)

/** Everybody who may change the booking, and door staff, may confirm that people have arrived. */
export const mayArrive = (actor: Actor, standing: BookingStanding): boolean =>
  mayChangeBooking(actor, standing) || (actor.kind === "user" && actor.role === "DOOR")

/** Only organisers and administrators may extend a booking into the next one. */
export const mayForce = (actor: Actor): boolean => isChief(actor)

/** 停用、维修: allowed for those who edit venues (checked by the caller) and for the keeper of the room. */
export const mayCloseRoom = (actor: Actor, editsVenues: boolean, keeperId: string | null): boolean =>
  editsVenues || (keeperId !== null && isMe(actor, keeperId))

/**
 * Title and people of a confidential booking are visible only to the person who booked, the keeper of the room and
 * administrators.
 */
export const maySeeTitle = (actor: Actor, booking: BookingStanding & { confidential: boolean }): boolean =>
  !booking.confidential ||
  actor.kind === "system" ||
  isMe(actor, booking.bookedById) ||
  isMe(actor, booking.keeperId) ||
  (actor.kind === "user" && actor.role === "ADMINISTRATOR")

/** The form overwrites title and people, so it requires the right to read them as well as to change the booking. */
export const mayRewrite = (actor: Actor, booking: BookingStanding & { confidential: boolean }): boolean =>
  mayChangeBooking(actor, booking) && maySeeTitle(actor, booking)

/** A confidential appointment is visible only to the person who entered it and to administrators. */
export const maySeeAppointment = (actor: Actor, row: { confidential: boolean; createdById: string }): boolean =>
  maySeeTitle(actor, { confidential: row.confidential, bookedById: row.createdById, keeperId: null })
