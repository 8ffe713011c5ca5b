import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { floorOf, roomKey, roomNumberOf } from "../rules/labels"
import { lodgedOf } from "../rules/nights"
import { hasSlept } from "../rules/past-nights"
import type { Nights } from "../schema"
import { writeLodging } from "./import"
import { checkNights } from "./needs"
import { type LodgingWriting, openLodging } from "./open"
import { writeStays } from "./write"

export type GuestInput = Nights & {
  readonly participationId: string
  /** The name of the hotel and the number of the room. Both are added if the event lacks them. */
  readonly hotel: string
  readonly room: string
  readonly beds: number
  readonly priceFen: number
  readonly single: boolean
}

/** Lodges one person in one room, from tonight if they are in the middle of a stay in another. The caller has locked the event. Refusals: those of `checkNights` and `writeLodging`. */
export async function lodgeGuest(writing: LodgingWriting, input: GuestInput): Promise<Outcome<null>> {
  const { participationId: id, hotel, beds, priceFen, single, arrivesOn, leavesOn } = input
  const nights = checkNights({ arrivesOn, leavesOn }, writing.event)
  if (!nights.ok) return nights
  const open = await openLodging(writing)
  const person = open.lodging.participants.find((listed) => listed.id === id)
  if (!person) return refuse({ code: "no_such_person" })
  const number = roomNumberOf(input.room)
  // Somebody whose sex is not known shares with nobody.
  const alone = single || person.sex === null
  const lodger = open.situation.lodgers.get(id)
  const old = lodgedOf(open.lodging).get(id)
  const { tonight } = open.situation
  const moves = old && roomKey(old.hotel.name, old.room.number) !== roomKey(hotel, number)
  const reach = moves && hasSlept(lodger, tonight) && arrivesOn <= tonight && leavesOn > tonight ? "tonight" : "days"
  // The form shows the days of the latest room.
  const first = reach === "tonight" || arrivesOn === old?.arrivesOn ? lodger?.stays[0] : undefined
  const days = { arrivesOn: first?.arrivesOn ?? arrivesOn, leavesOn }
  const written = await writeLodging(
    open,
    {
      rooms: [{ hotel, number, floor: floorOf("", number), beds, stepFree: null, priceFen }],
      needs: [{ participationId: id, ...days, single: alone, stepFree: false }],
      guests: [
        {
          id,
          ...days,
          sex: person.sex,
          single: alone,
          stepFree: false,
          group: "",
          roomId: roomKey(hotel, number),
        },
      ],
      sexes: [],
    },
    reach,
  )
  const lacksSex = !written.ok && !single && "why" in written.refusal && written.refusal.why === "needs_single"
  return lacksSex ? refuse({ ...written.refusal, why: "no_sex" }) : written
}

/** The person needs no bed, and has none. The caller has locked the event. */
export async function unlodgeGuest(writing: LodgingWriting, participationId: string): Promise<Outcome<unknown>> {
  await writing.tx.bedNeed.deleteMany({ where: { participationId, participation: { eventId: writing.event.id } } })
  return writeStays(await openLodging(writing), new Map([[participationId, null]]), "whole")
}
