import { z } from "zod"
import { Recent } from "@/lib/kernel/recent"
import {
  type HallDescription,
  hallDescription,
  OPEN_DAYS,
  type RoomDto,
  roomLayout,
  type TravelMinutes,
} from "../schema"

/** A room as the database and an event file hold it, with its venue and its hall. */
type RoomRow = Omit<RoomDto, "venueName" | "address" | "layouts" | "capacity" | "hallId" | "openDays"> & {
  readonly venue: { readonly name: string; readonly address: string }
  readonly hall: { readonly id: string } | null
  readonly layouts: unknown
  readonly openDays: string
}

const storedLayouts = z.array(roomLayout).catch([])

/** Converts a stored room to the form the rules use. */
export function roomOfRow(row: RoomRow): RoomDto {
  const layouts = storedLayouts.parse(row.layouts)
  return {
    id: row.id,
    venueId: row.venueId,
    venueName: row.venue.name,
    address: row.venue.address,
    name: row.name,
    floor: row.floor,
    layouts,
    capacity: layouts[0]?.capacity ?? 0,
    equipment: row.equipment,
    opensAt: row.opensAt,
    closesAt: row.closesAt,
    setUpMinutes: row.setUpMinutes,
    clearAwayMinutes: row.clearAwayMinutes,
    hallId: row.hall?.id ?? null,
    openDays: z.enum(OPEN_DAYS).catch("ALL").parse(row.openDays),
    bookable: row.bookable,
    needsApproval: row.needsApproval,
    keeperId: row.keeperId,
    freeAfterMinutes: row.freeAfterMinutes,
  }
}

/** The stored minutes between venues, as the rules look them up. */
export const travelOfRows = (
  rows: readonly { fromVenueId: string; toVenueId: string; minutes: number }[],
): TravelMinutes => Object.fromEntries(rows.map((row) => [`${row.fromVenueId}>${row.toVenueId}`, row.minutes]))

const descriptions = new Recent<HallDescription>(24)

/** Reads a stored description. Equal ones give the same object, so that the hall's geometry is computed once. */
export function storedHall(description: unknown): HallDescription {
  const text = JSON.stringify(description)
  return descriptions.get(text) ?? descriptions.set(text, hallDescription.parse(description))
}

/** The layout of a stored seating plan: its own, or else that of its room. */
export const layoutOfPlan = (plan: { layout?: unknown; hall: { description: unknown } }): HallDescription =>
  storedHall(plan.layout ?? plan.hall.description)
