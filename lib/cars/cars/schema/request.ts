import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import { perhapsId } from "./fleet"

/** One way; there and back, with the car free in between; or there and back with the car waiting. */
export const REQUEST_SHAPES = ["ONE_WAY", "RETURN", "WAIT"] as const
export type RequestShape = (typeof REQUEST_SHAPES)[number]
/** WAITING: for the approver. APPROVED: also when it needs no approval. RETURNED: sent back with a reason. */
export const REQUEST_STATES = ["WAITING", "APPROVED", "RETURNED", "CANCELLED"] as const
type RequestState = (typeof REQUEST_STATES)[number]
/** The states of a request that is still wanted. */
export const LIVE_STATES: RequestState[] = ["WAITING", "APPROVED"]
export const LEGS = ["OUT", "BACK"] as const
export type Leg = (typeof LEGS)[number]

/** The origins of requests that the office's own pages make. Any other is the word of a later noun. */
export const OWN_ORIGINS: readonly string[] = ["form", "line", "link", "meeting"]

/** The origin of veterans' rides. Who rides, and why, is for the dispatcher and whoever asked. */
export const PRIVATE_ORIGIN = "round"

/** In a form, this stands for a place: the home of its first rider, which the form does not show. */
export const RIDERS_HOME = "home"

export const MOST_RIDERS = 70
/** The way back begins at most so many days after the way there. */
export const MOST_DAYS_AWAY = 14
export const MOST_DAYS_AHEAD = 400
/** Requests to come that one person can make by their own link. */
export const MOST_OWN_REQUESTS = 50

export type Payer = { readonly kind: "person" | "unit" | "event"; readonly id: string }

/** `escort`: somebody rides along. `doorMinutes`: how long getting in or out takes. */
export type TransportNeeds = { readonly wheelchair?: boolean; readonly escort?: boolean; readonly doorMinutes?: number }

/** What is wanted, with instants in minutes since the epoch. */
export type Wish = TransportNeeds & {
  readonly fromId: string
  readonly toId: string
  /** The places to which a waiting car goes along after `toId`, in their order. The way back begins at the last. */
  readonly onwardIds?: readonly string[]
  readonly shape: RequestShape
  /** When the riders want to leave, or with `arrive` when they must be there. */
  readonly at: number
  readonly arrive: boolean
  readonly backAt: number | null
  readonly riderIds: readonly string[]
  readonly groupName: string
  readonly groupCount: number
  readonly purpose: string
  readonly contact: string
  readonly alone: boolean
  /** 必须保障: if cars are short, it goes before every rank. */
  readonly essential?: boolean
  /** Null: the office pays. */
  readonly payer: Payer | null
  /** Nobody chose the payer, who follows the riders' allowances until a trip is charged. */
  readonly payerIsOpen?: boolean
  readonly holidayReason: string
}

export type Rider = { readonly personId: string; readonly name: string }

export type CarRequest = Wish & {
  readonly id: string
  readonly revision: number
  readonly state: RequestState
  readonly riders: readonly Rider[]
  readonly payerName: string
  readonly meetingId: string | null
  readonly originKind: string
  readonly originKey: string
  readonly approvedByName: string
  readonly selfApproved: boolean
  readonly returnReason: string
  readonly askedById: string
  readonly askedByName: string
}

const clockTime = z.string().regex(/^([01]?\d|2[0-3]):[0-5]\d$/)

/** Where and when, as a form has it. Without `backDay` the way back is on the same day. */
const journeyFields = z.object({
  fromId: idInput,
  toId: perhapsId,
  /** Instead of `toId`: a place that may not be on the list yet. */
  toName: z.string().trim().max(60).default(""),
  shape: z.enum(REQUEST_SHAPES),
  day: calendarDay,
  time: clockTime,
  timeIs: z.enum(["leave", "arrive"]).default("leave"),
  backDay: z.union([z.literal(""), calendarDay]).default(""),
  backTime: z.union([z.literal(""), clockTime]).default(""),
  purpose: z.string().trim().max(100).default(""),
  holidayReason: z.string().trim().max(100).default(""),
})
export type JourneyFields = z.output<typeof journeyFields>

/** Without `requestId` the request is new. `payer`: "", "rider" for the first of them, "usual" for `usualPayer`, or "unit:<id>" and the like. */
export const requestFormInput = journeyFields.extend({
  requestId: perhapsId,
  revision: z.int().min(0).max(1e9).default(0),
  origin: z.enum(["form", "line"]).default("form"),
  meetingId: perhapsId,
  riderIds: z.array(idInput).max(MOST_RIDERS).default([]),
  groupName: z.string().trim().max(40).default(""),
  groupCount: z.int().min(0).max(500).default(0),
  contact: z.string().trim().max(60).default(""),
  alone: z.boolean().default(false),
  essential: z.boolean().default(false),
  payer: z.string().max(80).default(""),
  /** For `RIDERS_HOME`, where the office does not have it. */
  homeAddress: z.string().trim().max(200).default(""),
})
export type RequestForm = z.output<typeof requestFormInput>

export const ownRequestInput = journeyFields
export const oneRequestInput = z.object({ requestId: idInput })
export const seenRequestInput = oneRequestInput.extend({ revision: z.int().min(0).max(1e9) })
export const essentialInput = seenRequestInput.extend({ essential: z.boolean() })
export const returnRequestInput = seenRequestInput.extend({ reason: z.string().trim().min(1).max(200) })
export const requestLineInput = z.object({ line: z.string().trim().min(1).max(200) })
