import { keeperNames } from "@/lib/core/venues/queries/access"
import type { VenueDto } from "@/lib/core/venues/schema"
import type { UserActor } from "@/lib/kernel/actor"
import { mayDecide } from "@/lib/schedule/bookings/policy"

/** Rooms in which this actor's bookings need approval: room id → the keeper's name, "" = an organiser approves. */
export async function approvedBy(actor: UserActor, venues: readonly VenueDto[]): Promise<Record<string, string>> {
  const waiting = venues
    .flatMap((venue) => venue.rooms)
    .filter((room) => room.needsApproval && !mayDecide(actor, room.keeperId ?? null))
  const names = await keeperNames(actor)
  return Object.fromEntries(waiting.map((room) => [room.id, names[room.keeperId ?? ""] ?? ""]))
}
