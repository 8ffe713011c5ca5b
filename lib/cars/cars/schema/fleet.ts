import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"

export const VEHICLE_KINDS = ["SEDAN", "SUV", "VAN", "MINIBUS", "BUS"] as const
export type VehicleKind = (typeof VEHICLE_KINDS)[number]
/** 准驾车型, of those that carry passengers or include a class that does. */
export const LICENCES = ["C2", "C1", "B2", "B1", "A3", "A2", "A1"] as const
export type Licence = (typeof LICENCES)[number]

export const MOST_VEHICLES = 200
export const MOST_PLACES = 3000
export const MOST_SEATS = 70
/** The highest reading of an odometer, in kilometres. */
export const MOST_ODOMETER = 2_000_000
/** The end of an inspection, an insurance or a licence is shown so many days ahead. */
export const DAYS_OF_WARNING = 30

export const perhapsId = z.string().max(64).default("")
const perhapsDay = z.union([z.literal(""), calendarDay]).default("")

/** Which requests wait for the approver: none, those to or from a place outside the district, or all. */
export const APPROVALS = ["NONE", "FAR", "ALL"] as const

export const carSettings = z.object({
  approval: z.enum(APPROVALS).default("NONE"),
  /** Minutes by which riders may be fetched before their time, and for which they may be kept waiting. */
  earlyMinutes: z.int().min(0).max(120).default(10),
  lateMinutes: z.int().min(0).max(120).default(10),
  /** The longest ride is the direct drive and so many minutes. */
  detourMinutes: z.int().min(0).max(240).default(30),
})
export type CarSettings = z.output<typeof carSettings>

export type CarRule = CarSettings & {
  readonly dispatcherId: string | null
  readonly approverId: string | null
  readonly baseId: string | null
}
export const carRuleInput = carSettings.extend({ dispatcherId: perhapsId, approverId: perhapsId, baseId: perhapsId })

/** Without `vehicleId` the vehicle is new. Without `licence` it needs the class that its seats call for. */
export const vehicleInput = z.object({
  vehicleId: perhapsId,
  name: z.string().trim().min(1).max(30),
  plate: z.string().trim().max(20).default(""),
  kind: z.enum(VEHICLE_KINDS).default("SEDAN"),
  seats: z.int().min(1).max(MOST_SEATS),
  licence: z.enum(["", ...LICENCES]).default(""),
  hired: z.boolean().default(false),
  onCall: z.boolean().default(false),
  inspectionUntil: perhapsDay,
  insuranceUntil: perhapsDay,
  odometerKm: z.int().min(0).max(MOST_ODOMETER).optional(),
  driverId: perhapsId,
  note: z.string().trim().max(200).default(""),
  retired: z.boolean().default(false),
})
export type VehicleInput = z.output<typeof vehicleInput>
export const oneVehicleInput = z.object({ vehicleId: idInput })

const driverDetails = z.object({
  licence: z.enum(LICENCES).default("C1"),
  licenceUntil: perhapsDay,
  hired: z.boolean().default(false),
  retired: z.boolean().default(false),
})
export type DriverInput = z.output<typeof driverDetails> & { readonly personId: string }
/** The driver is picked from the directory, or else entered by name and phone. */
export const driverFormInput = driverDetails.extend({
  driverId: perhapsId,
  personIds: z.array(idInput).max(1).default([]),
  name: z.string().trim().max(40).default(""),
  phone: z.string().trim().max(40).default(""),
  namesake: z.boolean().default(false),
})
export const oneDriverInput = z.object({ driverId: idInput })

const driveMinutes = z.int().min(1).max(1440)
const kilometres = z.number().min(0).max(3000)

/** Without `placeId` the place is new. `minutes` and `kilometres` are the drive from the base. */
/** A filter for the places that everybody is offered. */
export const OPEN_PLACES = { home: false, unlisted: false } as const

export const placeInput = z.object({
  placeId: perhapsId,
  name: z.string().trim().min(1).max(60),
  otherNames: z.array(z.string().trim().min(1).max(60)).max(10).default([]),
  address: z.string().trim().max(200).default(""),
  far: z.boolean().default(false),
  home: z.boolean().default(false),
  unlisted: z.boolean().default(false),
  venueId: perhapsId,
  minutes: driveMinutes.optional(),
  kilometres: kilometres.optional(),
})
export type PlaceInput = z.output<typeof placeInput>
export const onePlaceInput = z.object({ placeId: idInput })

export const twoPlacesInput = z.object({ fromId: idInput, toId: idInput })
export const distanceInput = twoPlacesInput.extend({ minutes: driveMinutes, kilometres })
export type DistanceInput = z.output<typeof distanceInput>

export type Vehicle = {
  readonly id: string
  readonly name: string
  readonly plate: string
  readonly kind: VehicleKind
  readonly seats: number
  readonly licence: Licence
  readonly hired: boolean
  readonly onCall: boolean
  readonly inspectionUntil: string
  readonly insuranceUntil: string
  readonly driverId: string | null
  readonly note: string
  readonly retired: boolean
}

export type Driver = {
  readonly id: string
  readonly personId: string
  readonly name: string
  readonly licence: Licence
  readonly licenceUntil: string
  readonly hired: boolean
  readonly retired: boolean
}

export type Fleet = { readonly vehicles: readonly Vehicle[]; readonly drivers: readonly Driver[] }

export type Drive = { readonly minutes: number; readonly metres: number }
