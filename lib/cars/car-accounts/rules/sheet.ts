import { enumerated } from "@/lib/kernel/listed"
import { sharesOf } from "@/lib/kernel/money"
import { stampOf, timeOf, type Zone } from "@/lib/kernel/zoned"
import { type NamedPayer, type Posting, payerKey, THE_OFFICE } from "../schema/money"
import { CHANGED_FIELDS, type PastTrip, type RecordTime, type TripChanges, type TripSheet } from "../schema/register"
import { costOf, standingEntries } from "./entries"
import { type Price, priceFor, tripShares } from "./price"
import { drivenMetres } from "./readings"
import { sharersOf } from "./sharers"

/** Changes whenever something changes that a form of the trip shows. */
export const tripSeen = ({ revision, record, corrections }: TripSheet): string =>
  `${revision} ${record?.outKm} ${record?.inKm} ${corrections.length}`

/** A trip that was imported without any time is stored from midnight to midnight, and shows only its days. */
export const hasTimes = ({ record }: Pick<TripSheet, "record"> | Pick<PastTrip, "record">, zone: Zone): boolean =>
  !record?.inAt || [record.outAt, record.inAt].some((at) => timeOf(at, zone) !== "00:00")

/** When the car left or came back, as far as somebody has recorded it. */
export const recordedTime = ({ record, untimed }: TripSheet, time: RecordTime): Date | null =>
  record && !untimed.includes(time) ? record[time] : null

export const metresDriven = ({ record }: TripSheet): number | null => record && drivenMetres(record)
export const whoRides = ({ rides }: TripSheet): string => enumerated(rides.map(({ who }) => who).filter(Boolean))
export const purposeOf = ({ rides }: TripSheet): string =>
  enumerated([...new Set(rides.map(({ purpose }) => purpose))].filter(Boolean))

const pricedAs = ({ day, vehicle }: TripSheet) => ({ day, kind: vehicle.kind, hired: vehicle.hired })

/** A finished trip that costs nothing only because the list has no price for it. */
export const lacksPrice = (trip: TripSheet, prices: readonly Price[]): boolean =>
  trip.state === "DONE" && trip.record?.statedFen === null && priceFor(prices, pricedAs(trip)) === null

/** What the accounts should hold for a trip: nothing until it is finished, and then one share for each request, parted among its payers. */
export function postingsOf(trip: TripSheet, prices: readonly Price[], withAllowance: ReadonlySet<string>): Posting[] {
  const { record, day, waitingMinutes } = trip
  if (trip.state !== "DONE" || !record) return []
  const nobody = { requestId: "", payer: THE_OFFICE, riderIds: [], originKind: "", metres: 0, waitingMinutes }
  const rides = trip.rides.length > 0 ? trip.rides : [nobody]
  // Without every distance there is nothing to weigh the rides by.
  const isMeasured = rides.every(({ metres }) => metres > 0)
  const shares = tripShares(record.statedFen === null ? prices : [], {
    ...pricedAs(trip),
    metres: drivenMetres(record) ?? 0,
    waitingMinutes,
    extraFen: record.extraFen + (record.statedFen ?? 0),
    rides: rides.map((ride) => ({ metres: isMeasured ? ride.metres : 1, waitingMinutes: ride.waitingMinutes })),
  })
  return rides.flatMap((ride, at) => {
    const payers = sharersOf(ride, trip.entries, withAllowance)
    const parts = sharesOf(shares[at] ?? 0, Array(payers.length).fill(1))
    return payers.map((payer, part) => ({ requestId: ride.requestId, payer, day, fen: 0 - (parts[part] ?? 0) }))
  })
}

/** Who pays a trip, before it is charged and afterwards. Those of one ride stand in the order of its riders. */
export function payersOf({ rides, entries }: TripSheet, withAllowance: ReadonlySet<string>): NamedPayer[] {
  return rides.flatMap((ride) => {
    const sharers = sharersOf(ride, entries, withAllowance).map(payerKey)
    const riders = ride.riderIds.map(
      (id, at): NamedPayer => ({ kind: "person", id, name: ride.riders[at]?.name ?? "" }),
    )
    const named = [...riders, ride.payer, ...entries.map(({ payer }) => payer)]
    return [...new Map(named.map((payer) => [payerKey(payer), payer]))].flatMap(([key, payer]) =>
      sharers.includes(key) ? payer : [],
    )
  })
}

/** Who has paid how much of a trip. */
export function sharesPaid({ entries }: TripSheet): { payer: NamedPayer; fen: number }[] {
  const standing = standingEntries(entries)
  return [...new Map(standing.map(({ payer }) => [payerKey(payer), payer]))].map(([key, payer]) => ({
    payer,
    fen: costOf(standing.filter((entry) => payerKey(entry.payer) === key)),
  }))
}

/** What the stored record of a correction has for a payer without a name. */
export const UNNAMED = { office: "—", deleted: "?" } as const

function textsOf(trip: TripSheet, zone: Zone): Record<TripChanges[number]["field"], string> {
  const { record } = trip
  const metres = metresDriven(trip)
  const stamp = (at: Date | null): string => (at ? stampOf(at, zone) : "")
  return {
    state: trip.state,
    vehicle: trip.vehicle.name,
    driver: trip.driver?.name ?? "",
    purpose: purposeOf(trip),
    payer: enumerated(
      trip.rides.map(({ payer }) => payer.name || UNNAMED[payer.kind === "office" ? "office" : "deleted"]),
    ),
    outAt: stamp(recordedTime(trip, "outAt")),
    inAt: stamp(recordedTime(trip, "inAt")),
    outKm: String(record?.outKm ?? ""),
    inKm: String(record?.inKm ?? ""),
    km: metres === null ? "" : String(metres / 1000),
    extra: record?.extraFen ? (record.extraFen / 100).toFixed(2) : "",
    cost: (costOf(trip.entries) / 100).toFixed(2),
  }
}

/** What differs between two states of a trip. */
export function changesBetween(before: TripSheet, after: TripSheet, zone: Zone): TripChanges {
  const from = textsOf(before, zone)
  const to = textsOf(after, zone)
  return CHANGED_FIELDS.filter((field) => from[field] !== to[field]).map((field) => ({
    field,
    from: from[field],
    to: to[field],
  }))
}

/** How many people a trip carries, and how many of them only ride along. */
export function peopleOn({ rides }: Pick<TripSheet, "rides">): { count: number; escorts: number } {
  const escorts = rides.filter(({ escort }) => escort).length
  return { count: rides.reduce((sum, { heads }) => sum + heads, escorts), escorts }
}
