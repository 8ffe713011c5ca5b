import { columnsRead, readEventRows } from "@/lib/core/events/queries/rows"
import type { EventHead } from "@/lib/core/events/schema"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { peopleTables } from "@/lib/core/people/tables"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { db, type Tx } from "@/lib/platform/db"
import { unitTables } from "@/lib/session/unit-receipts/tables"
import { type LodgingRows, lodgingFacts, type PeoplePart } from "../facts"
import { bedsInOrder } from "../rules/order"
import type { Beds, Lodging, TakenRoom } from "../schema"
import { lodgingTables } from "../tables"

/** Those that the facts read, and those that lead them to their event. */
const TABLES = { ...peopleTables, ...unitTables, ...lodgingTables }
const OWN_ROOMS = { HotelRoom: `id IN (SELECT "roomId" FROM "Stay" WHERE "participationId" = ANY($2::text[]))` }

/** Who sleeps where in an event, or `only` these people. Callers check permissions. */
export async function bedsOf(eventId: string, tx: Tx = db(), only?: readonly string[]): Promise<Beds> {
  const hotels = await tx.hotel.findMany({ where: { eventId } })
  if (hotels.length === 0) return { hotels, rooms: [], stays: [] }
  const stays = await tx.stay.findMany({
    where: only ? { participationId: { in: [...only] } } : { room: { hotel: { eventId } } },
  })
  const where = only ? { id: { in: stays.map(({ roomId }) => roomId) } } : { hotel: { eventId } }
  return bedsInOrder(hotels, await tx.hotelRoom.findMany({ where, omit: { keptColumns: true } }), stays)
}

/** The nights on which the ledger holds beds in this event's rooms for other events. */
const takenRooms = (tx: Tx, { id, zone }: EventHead): Promise<TakenRoom[]> => tx.$queryRaw`
  SELECT DISTINCT room.id AS "roomId", to_char(hold."from" AT TIME ZONE ${zone}, 'YYYY-MM-DD') AS "arrivesOn",
    to_char(hold."to" AT TIME ZONE ${zone}, 'YYYY-MM-DD') AS "leavesOn"
  FROM "Hotel" hotel JOIN "HotelRoom" room ON room."hotelId" = hotel.id
  JOIN "Occupancy" hold ON hold."subjectKind" = 'BED' AND hold.role = hotel_room_key(hotel.name, room.number)
  WHERE hotel."eventId" = ${id} AND hold."eventId" <> ${id} ORDER BY 1, 2, 3`

/** For the facts. Callers check permissions. */
export const installation = async (tx: Tx, { event }: { event: EventHead }, rows: LodgingRows): Promise<TakenRoom[]> =>
  rows.HotelRoom.length > 0 ? takenRooms(tx, event) : []

/**
 * The lodging of an event with its people. `given`: the people and their presence, if not as stored. `only`: the needs and stays of these
 * people, without the nights of other events. Callers check permissions.
 */
export async function lodgingOf(
  event: EventHead,
  tx: Tx = db(),
  given?: PeoplePart,
  only?: readonly string[],
): Promise<Lodging & PeoplePart> {
  const columns = columnsRead(TABLES, [lodgingFacts])
  const rows = await readEventRows(TABLES, event.id, { columns, where: only && OWN_ROOMS, only, tx })
  const { participants, presence } = given ?? {
    participants: await participantsOf(event.id, tx),
    presence: await presenceOf(event.id, tx),
  }
  const taken = only ? [] : await installation(tx, { event }, rows)
  return { ...lodgingFacts.of(rows, { event, participants, presence }, taken).lodging, participants, presence }
}
