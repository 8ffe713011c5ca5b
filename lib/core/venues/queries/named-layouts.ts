import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { mayReadVenues } from "../policy"
import { seatTotal } from "../rules/hall-check"
import { storedHall } from "../rules/stored"
import type { NamedLayout } from "../schema/named-layout"

/** The named layouts of a room, oldest first; empty for delegates. */
export async function loadNamedLayouts(actor: Actor, roomId: string): Promise<NamedLayout[]> {
  if (!mayReadVenues(actor)) return []
  const rows = await db().namedLayout.findMany({ where: { roomId }, orderBy: { id: "asc" } })
  return rows.map(({ id, name, description }) => ({ id, name, description: storedHall(description) }))
}

/** The same without their drawings, to choose from. */
export const listNamedLayouts = async (
  actor: Actor,
  roomId: string,
): Promise<{ id: string; name: string; seats: number }[]> =>
  (await loadNamedLayouts(actor, roomId)).map(({ id, name, description }) => ({
    id,
    name,
    seats: seatTotal(description),
  }))
