import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { FIELDS } from "@/lib/core/people/schema/fields"
import type { Interval } from "@/lib/kernel/interval"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { someId } from "@/lib/session/tasks/schema"

/** The roles of the duty roster: 带班领导, 值班员. */
export const DUTY_ROLES = ["leader", "staff"] as const
export const DAY_KINDS = ["workday", "weekend", "holiday"] as const
/** The role of every shift of the rota. Its post is named by the organiser. */
export const POST_ROLE = "post"

export const ROTA_LIMITS = {
  shifts: 2000,
  helpers: 500,
  needed: 200,
  hours: 24,
  text: 100,
  instructions: 1000,
} as const

/** A person's place on a shift. `id` is a participation id. */
export type ShiftPlace = { readonly id: string; readonly confirmed: boolean }

/** A shift of the rota. Instants are minutes since the epoch. */
export type RotaShift = Interval & {
  readonly id: string
  readonly post: string
  readonly place: string
  readonly instructions: string
  readonly needed: number
  readonly holders: readonly ShiftPlace[]
  /** The meeting that it follows, with the hours for which the shift's own hours are right. */
  readonly meeting: (Interval & { readonly id: string }) | null
  /** Its place is the room of that meeting. */
  readonly inMeetingRoom: boolean
  /** Its holders check people in at the front desk, from their links. */
  readonly opensDesk: boolean
  /** Its meeting is cancelled. It keeps its holders, for the meeting may be restored. */
  readonly cancelled: boolean
  readonly revision: number
}

/** The shifts as helpers are told them, earliest first. */
export type Rota = { readonly shifts: readonly RotaShift[]; readonly isSent: boolean; readonly allowsSignUp: boolean }

/** So many hours before a shift it can no longer be given back, because the organiser might not notice. */
export const GIVE_BACK_HOURS = 3

/** A shift opens the front desk so many minutes before it begins, and keeps it open as long after its end. */
export const DESK_MARGIN_MINUTES = 60

/** A meeting as a shift follows it. */
export type FollowedMeeting = Interval & { readonly id: string; readonly room: string; readonly cancelled: boolean }

/** A time in which somebody can take no shift. `id`: of the time away, the meeting or the other shift; null for leave from the event. */
export type Engagement = Interval & {
  readonly kind: "away" | "speaking" | "shift" | "duty"
  readonly id: string | null
  /** The title of the meeting, or the post of the other shift. */
  readonly title: string
}

/** All that the rules read. People are participation ids. */
export type RotaFacts = {
  /** Earliest first, at the hours that the draft's meetings give them. */
  readonly shifts: readonly RotaShift[]
  /** Those with whom gaps may be filled. */
  readonly helperIds: readonly string[]
  /** By person: everything but the rota's own shifts. */
  readonly engagements: ReadonlyMap<string, readonly Engagement[]>
}

const inEvent = z.object({ eventId: idInput })
const localTime = z.string().max(16)
/** A participation id, or an `unlistedId`. */
const personId = z.string().min(1).max(120)

export const rotaInput = inEvent
export const shiftInput = inEvent.extend({ shiftId: idInput })
/** `from` and `to` are local times: "2027-11-06T08:00". `splitMinutes` cuts a new shift into several of that length. */
export const saveRotaShiftInput = inEvent.extend({
  shiftId: someId.default(null),
  revision: z.int32().default(0),
  post: z.string().trim().min(1).max(ROTA_LIMITS.text),
  place: z.string().trim().max(ROTA_LIMITS.text).default(""),
  instructions: z.string().trim().max(ROTA_LIMITS.instructions).default(""),
  needed: z.int().min(1).max(ROTA_LIMITS.needed),
  from: localTime,
  to: localTime,
  meetingId: someId.default(null),
  opensDesk: z.boolean().default(false),
  splitMinutes: z.int().min(15).max(720).nullable().default(null),
})
export type SaveRotaShiftInput = z.output<typeof saveRotaShiftInput>

/** With `fromShiftId` the person is moved from that shift. */
export const addHolderInput = shiftInput.extend({ personId, fromShiftId: someId.default(null) })
export const holderInput = shiftInput.extend({ participationId: idInput })
/** `lines`: one person on each, a name with an email address or a phone number if they have one. */
export const addHelpersInput = inEvent.extend({
  personIds: z.array(personId).max(ROTA_LIMITS.helpers).default([]),
  lines: z.string().max(50_000).default(""),
  /** Adds all staff on the list. */
  allStaff: z.boolean().optional(),
})
export const helperInput = inEvent.extend({ participationId: idInput })
export const helperContactInput = helperInput.extend({ email: FIELDS.email.input, phone: FIELDS.phone.input })
export const helperAwayInput = helperInput.extend({ from: localTime, to: localTime })
export const endAwayInput = inEvent.extend({ awayId: idInput })
export const signUpSettingInput = inEvent.extend({ allowsSignUp: z.boolean() })
/** `seen`: the fingerprint of the proposal. */
export const adoptFillInput = inEvent.extend({ seen: z.string().max(40) })
/** Without `shiftId`, all of one's shifts. `seen`: their `shiftStamp`. */
export const confirmShiftsInput = inEvent.extend({ shiftId: someId.default(null), seen: z.string().max(40) })
/** `of`: a participation id, for one person's sheet. Those sheets are always a PDF. */
export const shiftPaperInput = z.object({
  eventId: z.string(),
  paper: z.enum(["rota", "people"]),
  of: z.string().default(""),
  format: reportFormat,
})
/** `onlyUnconfirmed`: to those who have yet to confirm a shift, and not to all. */
export const writeToHelpersInput = inEvent.extend({
  text: z.string().trim().min(1).max(ROTA_LIMITS.instructions),
  onlyUnconfirmed: z.boolean().default(false),
})
