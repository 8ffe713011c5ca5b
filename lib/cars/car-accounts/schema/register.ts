import { z } from "zod"
import { perhapsId, type VehicleKind } from "@/lib/cars/cars/schema/fleet"
import { MOST_RIDERS, type TransportNeeds } from "@/lib/cars/cars/schema/request"
import { type Handover, MOST_STOPS, type Stop, type TripState } from "@/lib/cars/cars/schema/trip"
import { idInput } from "@/lib/core/events/schema"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Interval } from "@/lib/kernel/interval"
import type { Refusal } from "@/lib/kernel/outcome"
import { MOST_PRICE_FEN } from "../rules/price"
import { MOST_TRIP_KM, odometerOf, type Readings } from "../rules/readings"
import { accountDay, type Entry, type NamedPayer, noteInput, type Payer, payerInput, perhapsFen } from "./money"

/** The origin of the requests of trips that were entered afterwards. */
export const PAST_ORIGIN = "register"

export type RecordValues = Readings & {
  readonly outAt: Date
  readonly inAt: Date | null
  readonly statedMetres: number | null
  readonly statedFen: number | null
  readonly extraFen: number
}

/** One request's part of a trip. `metres`: its direct way, for each leg that this trip serves; it may be 0 on a trip that nobody shares. */
export type SheetRide = {
  readonly requestId: string
  readonly who: string
  readonly heads: number
  /** Somebody rides along, who is not among `heads`. */
  readonly escort: boolean
  readonly riders: readonly { readonly name: string; readonly phone: string }[]
  readonly contact: string
  readonly purpose: string
  readonly holidayReason: string
  readonly approvedByName: string
  readonly selfApproved: boolean
  readonly askedById: string
  readonly riderIds: readonly string[]
  readonly originKind: string
  readonly originKey: string
  readonly payer: NamedPayer
  readonly metres: number
  readonly waitingMinutes: number
}

export type RecordTime = "outAt" | "inAt"

type SheetStop = Stop & {
  readonly place: string
  readonly address: string
  /** It is at the end of their ride at which a veteran lives. */
  readonly atHouse: boolean
  /** The riders get in where another car has failed. */
  readonly resumes?: boolean
  readonly handover?: Handover
  /** The places to which the car goes along with these riders from here. */
  readonly onward?: readonly Readonly<{ placeId: string; place: string }>[]
  readonly who: string
  readonly needs: TransportNeeds
  readonly ticked: boolean
}

export const CHANGED_FIELDS = [
  "state",
  "vehicle",
  "driver",
  "purpose",
  "payer",
  "outAt",
  "inAt",
  "outKm",
  "inKm",
  "km",
  "extra",
  "cost",
] as const
/** What a correction has changed, as text. "" is nothing, or the office as the payer. */
export const tripChanges = z.array(z.object({ field: z.enum(CHANGED_FIELDS), from: z.string(), to: z.string() }))
export type TripChanges = z.output<typeof tripChanges>

/** A trip with all that its slip, the register and the accounts say of it. Instants are minutes since the epoch. */
export type TripSheet = Interval & {
  readonly id: string
  readonly ticket: string
  readonly state: TripState
  readonly revision: number
  readonly day: string
  readonly plannedMetres: number
  readonly waitingMinutes: number
  readonly vehicle: Readonly<{ id: string; name: string; plate: string; kind: VehicleKind; hired: boolean }>
  readonly driver: Readonly<{ id: string; name: string; phone: string }> | null
  readonly stops: readonly SheetStop[]
  readonly rides: readonly SheetRide[]
  readonly record: (RecordValues & { readonly answer: string; readonly answeredFor: string }) | null
  readonly keptColumns: KeptColumns
  /** The vehicle's reading before this trip. */
  /** The times of the record that only repeat the plan, because the driver tapped late. */
  readonly untimed: readonly RecordTime[]
  readonly lastKm: number | null
  /** Those that are not answered. */
  readonly doubts: readonly Refusal[]
  readonly entries: readonly Entry[]
  readonly corrections: readonly Readonly<{
    id: string
    reason: string
    changes: TripChanges
    byName: string
    at: Date
  }>[]
}

/** A reading as typed; null for a blank field. */
const odometerInput = z
  .string()
  .trim()
  .max(20)
  .default("")
  .transform((text) => (text === "" ? null : (odometerOf(text) ?? Number.NaN)))
  .pipe(z.int().nullable())
const localTime = z.string().max(20).default("")

/** `kilometres` stands in for readings. `answer` says why doubtful readings are right. */
const measures = z.object({
  outKm: odometerInput,
  inKm: odometerInput,
  kilometres: z.number().min(0).max(MOST_TRIP_KM).optional(),
  statedFen: perhapsFen(10 * MOST_PRICE_FEN),
  extraFen: perhapsFen(MOST_PRICE_FEN),
  answer: noteInput.default(""),
})
export type Measures = z.output<typeof measures>

/** `seen`: `tripSeen` of what the form showed. */
const seenTrip = z.object({ tripId: idInput, seen: z.string().max(100) })

/** Blank times are those of the plan. A finished trip needs a `reason`; only then may its vehicle, driver and rides be given. */
export const recordInput = seenTrip.extend({
  ...measures.shape,
  outAt: localTime,
  inAt: localTime,
  reason: noteInput.default(""),
  vehicleId: perhapsId,
  driverId: perhapsId,
  rides: z
    .array(z.object({ requestId: idInput, purpose: z.string().trim().max(100), payer: payerInput }))
    .max(MOST_STOPS)
    .default([]),
})
export const answerInput = seenTrip.extend({ answer: noteInput.min(1) })
export const withdrawInput = seenTrip.extend({ reason: noteInput.min(1) })

const clockTime = z.string().regex(/^(?:[01]\d|2[0-3]):[0-5]\d$/)

/** A trip that was never dispatched. With the payer "riders" each of them pays an equal share, and with "usual" each who has an allowance. */
export const pastTripInput = measures.extend({
  vehicleId: idInput,
  driverId: perhapsId,
  day: accountDay,
  outTime: clockTime,
  inTime: z.union([z.literal(""), clockTime]).default(""),
  to: z.string().trim().min(1).max(60),
  riderIds: z.array(idInput).max(MOST_RIDERS).default([]),
  groupName: z.string().trim().max(40).default(""),
  purpose: z.string().trim().max(100).default(""),
  payer: z.union([z.enum(["riders", "usual"]), payerInput]),
})

/** A finished trip that was never dispatched. `from` and `to` are the names of places. `originKey` tells an imported row again. */
export type PastTrip = Readonly<{
  vehicleId: string
  driverId: string | null
  day: string
  from: string
  to: string
  riderIds: readonly string[]
  groupName: string
  purpose: string
  payer: Payer | "riders"
  /** Those of the riders who pay, where not all do. */
  sharerIds?: readonly string[]
  record: RecordValues & { readonly keptColumns?: KeptColumns }
  originKey: string
}>
