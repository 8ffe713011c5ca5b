import { houseAndPhone, phoneIn } from "@/lib/cars/cars/rules/contact"
import { PRIVATE_ORIGIN } from "@/lib/cars/cars/schema/request"
import type { DriverStop, DriverTrip } from "../schema/driver"
import type { SheetRide, TripSheet } from "../schema/register"
import { metresDriven } from "./sheet"

function contactOf({ contact, originKind, riders }: SheetRide): { house: string; phone: string } {
  const own = riders.find(({ phone }) => phone !== "")?.phone ?? ""
  if (originKind === PRIVATE_ORIGIN) return houseAndPhone(contact, own)
  return { house: "", phone: (own && contact.startsWith(own) ? own : phoneIn(contact)) || own }
}

/** Where the car stops, and whom to call there. At a veteran's end of a ride that is their house. */
export function doorOf({ rides }: TripSheet, stop: TripSheet["stops"][number]): { address: string; phone: string } {
  const ride = rides.find(({ requestId }) => requestId === stop.requestId)
  const { house = "", phone = "" } = ride ? contactOf(ride) : {}
  return { address: (stop.atHouse && house) || stop.address, phone }
}

/** What a driver is shown of a trip: no payers and no money but their own tolls. A cancelled or finished one has no phones. */
export function driverTripOf(trip: TripSheet): DriverTrip {
  const { id, ticket, state, from, to, vehicle, record, lastKm, plannedMetres, rides } = trip
  const isOpen = state === "PLANNED" || state === "UNDER_WAY"
  const waiting = new Set(rides.filter(({ waitingMinutes }) => waitingMinutes > 0).map(({ requestId }) => requestId))
  const back = trip.stops.findLast(
    (stop) => waiting.has(stop.requestId) && stop.leg === "BACK" && stop.kind === "PICK_UP",
  )
  const calls = rides.flatMap((ride): DriverTrip["calls"] => {
    const { who, contact, riders, originKind } = ride
    if (originKind === PRIVATE_ORIGIN) return [{ name: who, phone: contactOf(ride).phone, atDoor: true }]
    // On a shared trip, the driver must know whose phone and door a contact is.
    const name = rides.length > 1 && !contact.includes(who) ? `${who} ${contact}` : contact
    const phone = phoneIn(contact)
    return [...(contact ? [{ name, phone }] : []), ...(phone ? [] : riders)]
  })
  return {
    id,
    ticket,
    state,
    from,
    to,
    lastKm,
    plannedMetres,
    vehicleId: vehicle.id,
    vehicle: vehicle.name,
    outKm: record?.outKm ?? null,
    inKm: record?.inKm ?? null,
    extraFen: record?.extraFen ?? 0,
    drivenMetres: metresDriven(trip),
    stops: trip.stops.map((stop): DriverStop => {
      const { at, place, kind, who, requestId, leg, ticked, needs, brokenOff, handover, onward } = stop
      const shown = { at, place, who, address: "", boards: kind === "PICK_UP", ...(onward && { onward }) }
      if (!isOpen) return shown
      const door = { ...doorOf(trip, stop), ownDoor: stop.atHouse, needs, handover }
      return { ...shown, ...door, ...(brokenOff ? {} : { ride: { requestId, leg }, ticked }) }
    }),
    brokenAt: trip.stops.findLast(({ brokenOff }) => brokenOff)?.place,
    waitsUntil: back?.at ?? null,
    calls: isOpen ? [...new Map(calls.map((call) => [`${call.name} ${call.phone}`, call])).values()] : [],
  }
}
