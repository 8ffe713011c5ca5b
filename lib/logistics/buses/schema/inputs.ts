import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { someId } from "@/lib/session/tasks/schema"
import { BOARDING_MARKS, LEGS } from "../schema"

export const MOST_BUSES = 200
export const MOST_BUS_SEATS = 120
const MOST_PEOPLE = 5000

const inEvent = z.object({ eventId: idInput })
const line = (most: number) => z.string().trim().max(most).default("")
const minutes = z.int().min(0).max(720)

/** Seats, plate and driver that are left empty are those of the vehicle. */
export const saveBusInput = inEvent.extend({
  busId: idInput.nullable().default(null),
  revision: z.int32().default(0),
  name: z.string().trim().min(1).max(20),
  seats: z.int().min(1).max(MOST_BUS_SEATS).optional(),
  stop: line(60),
  plate: line(20),
  driverName: line(40),
  driverPhone: z
    .string()
    .trim()
    .max(30)
    .transform((typed) => typed.normalize("NFKC"))
    .pipe(z.string().regex(/^[\d +()-]*$/))
    .default(""),
  leaderId: someId.default(null),
  vehicleId: someId.default(null),
})
export const removeBusInput = inEvent.extend({ busId: idInput })

/** Each of these buses runs to each of these meetings. */
export const saveRunsInput = inEvent.extend({
  meetingIds: z.array(idInput).max(500),
  busIds: z.array(idInput).max(MOST_BUSES),
  before: minutes.optional(),
  after: minutes.optional(),
  minutes: minutes.min(1),
  stop: line(60),
})
export const removeRunsInput = inEvent.extend({ meetingId: idInput, busIds: z.array(idInput).max(MOST_BUSES) })

export const OWN_WAY = "ownWay"
/** `to`: a bus, OWN_WAY, or "" to take back what was decided. `meetingId` null: for the whole event. */
export const seatRidersInput = inEvent.extend({
  participationIds: z.array(idInput).max(MOST_PEOPLE),
  meetingId: someId.default(null),
  to: z.string().max(64),
})
const ridersWish = z.object({
  /** Those who have a bus are placed again too. */
  anew: z.boolean().default(false),
  /** Those without a bed make their own way. */
  lodgedOnly: z.boolean().default(false),
})
export type RidersWish = z.output<typeof ridersWish>
/** `seen`: the fingerprint of the proposal. */
export const adoptRidersInput = ridersWish.extend({ eventId: idInput, seen: z.string().max(40) })

export const boardingDeed = z.object({
  runId: idInput,
  leg: z.enum(LEGS),
  participationIds: z.array(idInput).min(1).max(MOST_BUS_SEATS),
  mark: z.enum(BOARDING_MARKS),
})
export type BoardingDeed = z.output<typeof boardingDeed>

/** `due`: as a field of a form has it. `atNight`: the user confirms a time in the small hours. */
export const saveArrivalInput = inEvent.extend({
  participationId: idInput,
  due: z.string().max(16),
  station: line(40),
  service: line(20),
  destination: line(40),
  along: z.int().min(0).max(30).default(0),
  fetched: z.boolean().default(true),
  atNight: z.boolean().default(false),
})
export const removeArrivalInput = inEvent.extend({ participationId: idInput })
/** `station`: for receipts that name none. */
export const takeReceiptsInput = inEvent.extend({ station: line(40) })
/** `destination`: for those who have neither one of their own nor a hotel. */
export const sendPickUpsInput = inEvent.extend({ destination: line(40) })
/** The whole delay against the timetable, for everybody on this person's train. */
export const delayArrivalInput = removeArrivalInput.extend({ lateMinutes: z.int().min(0).max(1440) })

/** `meetingId` "": the lists of the whole event. */
export const busPaperInput = z.object({
  eventId: z.string(),
  paper: z.enum(["lists", "signs", "pickUps"]).default("lists"),
  meetingId: z.string().max(64).default(""),
  format: reportFormat,
})
