import type { EventState } from "@/lib/core/contracts/change"
import { columnsRead, readEventRows } from "@/lib/core/events/queries/rows"
import type { EventHead } from "@/lib/core/events/schema"
import { peopleTables } from "@/lib/core/people/tables"
import { stateOfEvent } from "@/lib/core/presence/queries/event-state"
import { plainRooms } from "@/lib/core/venues/queries/rooms"
import type { RoomDto } from "@/lib/core/venues/schema"
import { bedsOf } from "@/lib/logistics/lodging/queries/lodging"
import { db, type Tx } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { atPublishedPlace } from "@/lib/session/itineraries/rules/published-place"
import { unitTables } from "@/lib/session/unit-receipts/tables"
import { busFacts } from "../facts"
import type { BusContext, BusFacts } from "../schema"
import { busTables } from "../tables"

/** Those that the facts read, and those that lead them to their event. */
const TABLES = { ...peopleTables, ...unitTables, ...busTables }
const OWN_BUSES = {
  Bus: `"eventId" = $1 AND ("leaderId" = ANY($2::text[]) OR id IN (SELECT "busId" FROM "BusRider" WHERE "participationId" = ANY($2::text[])
    UNION SELECT "busId" FROM "RideChoice" WHERE "participationId" = ANY($2::text[])))`,
}

export type EventBuses = {
  readonly buses: BusFacts
  readonly context: BusContext & { readonly event: EventHead; readonly rooms: readonly RoomDto[] }
}

/** The buses of an event. `given`: its people and meetings, if not as stored. `only`: the buses, seats and arrivals of these people. Callers check permissions. */
export async function busesOf(
  event: EventHead,
  tx: Tx = db(),
  given?: EventState,
  only?: readonly string[],
): Promise<EventBuses> {
  const state = given ?? (await stateOfEvent(event.id, tx))
  const rooms = await plainRooms(tx)
  const columns = columnsRead(TABLES, [busFacts])
  const rows = await readEventRows(TABLES, event.id, { columns, where: only && OWN_BUSES, only, tx })
  const { buses } = busFacts.of(rows, { ...state, event, rooms, lodging: await bedsOf(event.id, tx, only) })
  return { buses, context: { ...state, event, rooms, hotels: buses.hotels } }
}

/** The same with the times and rooms of the published version, by which people go whatever the draft says. */
export async function publishedBuses(event: EventHead, tx: Tx = db()): Promise<EventBuses> {
  const state = await stateOfEvent(event.id, tx)
  const published = (await latestPublished(tx, event.id))?.snapshot
  const meetings = state.meetings.map((meeting) => ({
    ...atPublishedPlace(meeting, published),
    cancelled: published?.meetings.find(({ id }) => id === meeting.id)?.cancelled ?? meeting.cancelled,
  }))
  return busesOf(event, tx, { ...state, meetings })
}
