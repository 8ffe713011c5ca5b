import type { EventHead } from "@/lib/core/events/schema"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { db, type Tx } from "@/lib/platform/db"
import { type LodgingRows, lodgingFacts, type PeoplePart } from "../facts"
import { bedsInOrder } from "../rules/order"
import type { Beds, Lodging, TakenRoom } from "../schema"

const omit = { keptColumns: true } as const

/** Who sleeps where in an event. Callers check permissions. */
export async function bedsOf(eventId: string, tx: Tx = db()): Promise<Beds> {
  const hotels = await tx.hotel.findMany({ where: { eventId } })
  if (hotels.length === 0) return { hotels, rooms: [], stays: [] }
  const rooms = await tx.hotelRoom.findMany({ where: { hotel: { eventId } }, omit })
  return bedsInOrder(hotels, rooms, await tx.stay.findMany({ where: { room: { hotel: { eventId } } } }))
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

/** The lodging of an event with its people. `given`: the people and their presence, if not as stored. Callers check permissions. */
export async function lodgingOf(event: EventHead, tx: Tx = db(), given?: PeoplePart): Promise<Lodging & PeoplePart> {
  const inEvent = { where: { eventId: event.id } }
  const ofPeople = { where: { participation: inEvent.where } }
  const ofHotels = { where: { hotel: inEvent.where } }
  const rows: LodgingRows = {
    Hotel: await tx.hotel.findMany(inEvent),
    HotelRoom: await tx.hotelRoom.findMany({ ...ofHotels, omit }),
    BedNeed: await tx.bedNeed.findMany({ ...ofPeople, omit }),
    GroupBedNeed: await tx.groupBedNeed.findMany(inEvent),
    SingleRoomRule: await tx.singleRoomRule.findMany(inEvent),
    Stay: await tx.stay.findMany(ofPeople),
    HotelBillLine: await tx.hotelBillLine.findMany(ofHotels),
    UnitReply: await tx.unitReply.findMany({ ...ofPeople, select: { participationId: true, content: true } }),
  }
  const { participants, presence } = given ?? {
    participants: await participantsOf(event.id, tx),
    presence: await presenceOf(event.id, tx),
  }
  const taken = await installation(tx, { event }, rows)
  return { ...lodgingFacts.of(rows, { event, participants, presence }, taken).lodging, participants, presence }
}
