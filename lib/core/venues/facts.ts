import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { byId, rowAt, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import { roomOfRow, travelOfRows } from "./rules/stored"
import type { RoomDto, TravelMinutes } from "./schema"
import type { venueTables } from "./tables"

type Source = Rows<typeof venueTables>
const reads = { Venue: "all", Room: "all", TravelTime: "all", Hall: ["id", "roomId"] } as const satisfies Reads<Source>

type RoomFacts = { readonly rooms: readonly RoomDto[]; readonly travel: TravelMinutes }

function facts({ Room, Venue, Hall, TravelTime }: RowsRead<Source, typeof reads>): RoomFacts {
  const venues = byId(Venue)
  const halls = new Map(Hall.map((hall) => [hall.roomId, hall]))
  const rows = Room.map((room) => ({
    ...room,
    keeperId: null,
    venue: rowAt(venues, room.venueId),
    hall: halls.get(room.id) ?? null,
  }))
  return {
    rooms: sortedBy(rows, ({ venue, position, name }) => [venue.position, venue.name, position, name]).map(roomOfRow),
    travel: travelOfRows(TravelTime),
  }
}

/** Every room of the office is read, so that a finding can offer one that the event does not use yet. */
export const venueFacts = { reads, where: { Venue: "true", Room: "true", TravelTime: "true", Hall: "true" }, of: facts }
