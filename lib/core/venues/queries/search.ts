import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { idsKeeping } from "@/lib/core/imports/queries/kept"
import { db } from "@/lib/platform/db"
import { roomsFor } from "./rooms"

export const order = 40

/** So many rooms are found by their kept columns. */
const MOST_BY_KEPT = 3

export async function search({ actor, best, query }: SearchQuestion): Promise<SearchHit[]> {
  const rooms = await roomsFor(actor)
  const keeping = new Set(query.trim() === "" ? [] : await idsKeeping(db(), "Room", query.trim()))
  const found = [
    ...best(rooms, ({ name }) => name),
    ...rooms.filter(({ id }) => keeping.has(id)).slice(0, MOST_BY_KEPT),
  ]
  return [...new Set(found)].map(({ id, name, venueName }) => ({
    kind: "room",
    key: id,
    text: name,
    aside: venueName,
    href: `/venues/rooms/${id}`,
  }))
}
