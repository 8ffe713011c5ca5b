import { z } from "zod"
import { MOST_ODOMETER } from "@/lib/cars/cars/schema/fleet"
import { LEGS, type Leg, type TransportNeeds } from "@/lib/cars/cars/schema/request"
import { draftInput, type Handover, LONGEST_DELAY, type TripState } from "@/lib/cars/cars/schema/trip"
import { idInput } from "@/lib/core/events/schema"
import { MOST_PRICE_FEN } from "../rules/price"
import type { ReadingsInRow } from "../rules/readings"
import { noteInput } from "./money"

const km = z.int().min(0).max(MOST_ODOMETER)
const extraFen = z.int().min(0).max(MOST_PRICE_FEN)
const tripId = idInput

/** What a driver reports to the dispatcher. */
export const TROUBLES = ["breakdown", "delay", "ill"] as const

/** What a driver's phone records. Phones keep these across releases. */
export const driverDeed = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("out"), tripId, km }),
  z.object({ kind: z.literal("in"), tripId, km, extraFen }),
  z.object({ kind: z.literal("notOut"), tripId }),
  z.object({ kind: z.enum(["tick", "untick"]), tripId, requestId: idInput, leg: z.enum(LEGS), boards: z.boolean() }),
  z.object({ kind: z.literal("correct"), tripId, outKm: km, inKm: km.nullable(), extraFen, reason: noteInput }),
  z.object({ kind: z.enum(TROUBLES), tripId, note: noteInput, minutes: z.int().min(1).max(LONGEST_DELAY).optional() }),
])
export type DriverDeed = z.output<typeof driverDeed>

/** A report that the dispatcher has not settled. `at` is in minutes since the epoch. */
export type OpenReport = {
  readonly nonce: string
  readonly kind: (typeof TROUBLES)[number]
  readonly tripId: string
  /** The vehicle that has failed, or the driver who is ill; null for a delay. */
  readonly subjectId: string | null
  readonly at: number
  /** The ISO day of the board on which it is answered. */
  readonly day: string
  readonly note: string
  readonly minutes: number | null
  readonly vehicle: string
  readonly name: string
  readonly phone: string
}

/** `report`: the nonce of the report that the draft answers. */
export const answeringDraftInput = draftInput.extend({ report: z.string().max(100).optional() })

export const driverLinkInput = z.object({ personId: idInput, wanted: z.boolean() })

/** A stop has no `ride`, and cannot be ticked, once it was broken off or its trip is finished or cancelled. */
export type DriverStop = Readonly<{
  at: number
  place: string
  address: string
  boards: boolean
  who: string
  ride?: Readonly<{ requestId: string; leg: Leg }>
  ticked?: boolean
  phone?: string
  needs?: TransportNeeds
  /** A veteran's house, which is ticked apart from its neighbours although its place is the whole street. */
  ownDoor?: boolean
  handover?: Handover
  onward?: readonly Readonly<{ place: string }>[]
}>

/** Instants are minutes since the epoch. */
export type DriverTrip = ReadingsInRow & {
  readonly id: string
  readonly ticket: string
  readonly state: TripState
  readonly from: number
  readonly to: number
  readonly vehicleId: string
  readonly vehicle: string
  readonly extraFen: number
  readonly drivenMetres: number | null
  readonly stops: readonly DriverStop[]
  /** The place at which the trip was broken off. */
  readonly brokenAt?: string
  /** The car waits for its riders until then. */
  readonly waitsUntil: number | null
  /** `atDoor`: a phone shows the number at the stops of that rider, and not below the trip. */
  readonly calls: readonly Readonly<{ name: string; phone: string; atDoor?: boolean }>[]
}

export type DriverView = {
  readonly name: string
  readonly zone: string
  readonly trips: readonly DriverTrip[]
  /** Whom to ring in the office. */
  readonly contact?: { readonly name: string; readonly phone: string } | null
}

/** A phone shows finished trips of so many days, and all coming ones: one that it no longer has reads as cancelled. */
export const DAYS_BACK = 3
