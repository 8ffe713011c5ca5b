import type { Lodging } from "@/lib/logistics/lodging/schema"
import { cleanEvent, meeting } from "./clean-event"

const nights = { arrivesOn: "2027-02-11", leavesOn: "2027-02-13" }
const inFebruary = (time: string): number => Date.parse(`2027-02-${time}+08:00`) / 60_000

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
  const meetings = [meeting("closing", "闭幕会", "PLENARY", inFebruary("13T09:00"))]
  const days = { startsOn: "2027-02-12", endsOn: "2027-02-14" }
  return { ...event, event: { ...event.event, ...days }, participants, meetings, presence: new Map(), lodging }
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
  meeting_outside_stay: ({ meetings }, n) =>
    Object.assign(meetings[0], { from: inFebruary("14T09:00") + n, to: inFebruary("14T11:00") }),
  early_meeting_on_arrival: ({ event, meetings }, n) => {
    event.startsOn = "2027-02-11"
    return Object.assign(meetings[0], { from: inFebruary("11T08:30") + n, to: inFebruary("11T11:00") })
  },
  nights_beyond_event: ({ event }, n) =>
    Object.assign(event, n % 2 ? { startsOn: "2027-02-13" } : { endsOn: "2027-02-12" }),
  hotel_bill_differs: ({ lodging }, n) =>
    lodging.bill.push({ hotelId: "h", night: nights.arrivesOn, rooms: 6 + (n % 2), fen: 120_001 - (n % 2) }),
}
