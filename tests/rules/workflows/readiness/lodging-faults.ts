import type { Lodging } from "@/lib/logistics/lodging/schema"
import { cleanEvent } from "./clean-event"

const nights = { arrivesOn: "2027-02-11", leavesOn: "2027-02-13" }

/** The clean event with twelve men in six rooms, and a bill that agrees. */
export function cleanLodging() {
  const event = cleanEvent()
  const participants = event.plan.participants.slice(4, 16).map((one) => ({ ...one, sex: "MALE" }))
  const rooms = [1, 2, 3, 4, 5, 6].map((at) => ({
    id: `r${at}`,
    hotelId: "h",
    floor: "3",
    number: `30${at}`,
    beds: 2,
    stepFree: false,
    priceFen: 20_000,
  }))
  const own = participants.map(({ id }) => ({ participationId: id, ...nights }))
  const lodging: Lodging = {
    hotels: [{ id: "h", name: "云溪宾馆", address: "", phone: "" }],
    rooms,
    needs: own.map((one) => ({ ...one, single: false, stepFree: false, source: "group" })),
    stays: own.map((one, at) => ({ ...one, roomId: `r${1 + (at % 6)}`, bed: 1, sharesAs: "MALE", pinned: false })),
    wishes: { entered: [], groups: [], receipts: [], rule: { upToRank: 0, titles: [] } },
    bill: [],
    taken: [],
  }
  return { ...event, event: { ...event.event, startsOn: "2027-02-12", endsOn: "2027-02-13" }, participants, lodging }
}

export const LODGING_FAULTS: Record<string, (event: ReturnType<typeof cleanLodging>, n: number) => unknown> = {
  bed_missing: ({ lodging }, n) => lodging.stays.splice(n % 12, 1),
  bed_unsuited: ({ lodging }, n) =>
    Object.assign(lodging.needs[n % 11], [{ single: true }, { stepFree: true }, { leavesOn: "2027-02-14" }][n % 3]),
  room_mixed: ({ lodging, participants }, n) => {
    // The stay follows the correction, so that only the room is at fault.
    const { id } = Object.assign(participants[n % 12], { sex: "FEMALE" })
    return Object.assign(lodging.stays.find((stay) => stay.participationId === id) ?? {}, { sharesAs: "FEMALE" })
  },
  bed_held_twice: ({ lodging }, n) => lodging.taken.push({ roomId: `r${1 + (n % 6)}`, ...nights }),
  bed_left_behind: ({ lodging }, n) => lodging.needs.splice(n % 12, 1),
  stay_outside_event: ({ event }, n) => Object.assign(event, { startsOn: `2027-03-1${n % 5}`, endsOn: "2027-03-15" }),
  hotel_bill_differs: ({ lodging }, n) =>
    lodging.bill.push({ hotelId: "h", night: nights.arrivesOn, rooms: 6 + (n % 2), fen: 120_001 - (n % 2) }),
}
