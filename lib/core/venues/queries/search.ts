import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { roomsFor } from "./rooms"

export const order = 40

export const search = async ({ actor, best }: SearchQuestion): Promise<SearchHit[]> =>
  best(await roomsFor(actor), ({ name }) => name).map(({ id, name, venueName }) => ({
    kind: "room",
    key: id,
    text: name,
    aside: venueName,
    href: `/venues/rooms/${id}`,
  }))
