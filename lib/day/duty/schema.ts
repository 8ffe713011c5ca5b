import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import type { Interval } from "@/lib/kernel/interval"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { type DAY_KINDS, DUTY_ROLES } from "@/lib/session/shifts/schema"
import { someId } from "@/lib/session/tasks/schema"

export { DUTY_ROLES }
export type DutyRole = (typeof DUTY_ROLES)[number]
export type DayKind = (typeof DAY_KINDS)[number]

/** What is shared out evenly. */
export const BURDENS = ["all", "weekend", "holiday", "night"] as const
export type Burdens = Record<(typeof BURDENS)[number], number>

/** Time to be covered. `day`: the kind of day on which it begins. `provisional`: that year's holidays are not announced. */
export type DutySlot = Interval & { readonly day: DayKind; readonly night: boolean; readonly provisional: boolean }

/** 班次. Instants are minutes since the epoch. */
export type Shift = DutySlot & {
  readonly id: string
  readonly role: DutyRole
  readonly holderId: string | null
  /** The kind of day as the calendar had it when the shift was planned. */
  readonly plannedAs: string
  /** Its holder has asked to swap it with this shift. */
  readonly swapWithId: string | null
  /** Its holder has it by a swap to which both agreed. A new proposal leaves it with them. */
  readonly swapped: boolean
  /** When its holder took over, and the incidents that were open then. */
  readonly takenAt: number | null
  readonly incidentIds: readonly string[]
  /** 交班记录: what its holder leaves for the next. */
  readonly note: string
  readonly revision: number
}

/** All that the rules read. People are participation ids. */
export type DutyFacts = {
  /** Earliest first. */
  readonly shifts: readonly Shift[]
  /** Shifts that the same people have in other events: they count for rest and for fairness. */
  readonly elsewhere: readonly Shift[]
  readonly members: readonly { readonly id: string; readonly role: DutyRole; readonly since: number | null }[]
  /** `id` is null for leave from the event, which is not the roster's to withdraw. */
  readonly leave: readonly (Interval & { readonly id: string | null; readonly participationId: string })[]
  readonly restMinutes: number
}

const inEvent = z.object({ eventId: idInput })
const ofShift = inEvent.extend({ shiftId: idInput })
const days = { from: calendarDay, to: calendarDay }
/** In one role. */
export const MOST_MEMBERS = 200
const someone = z.array(idInput).max(MOST_MEMBERS)

export const dutyMembersInput = inEvent.extend({ leader: someone, staff: someone })
/** Days, both included, and for each role the clock times at which it changes hands: "08:00 20:00". */
export const rosterWish = z.object({ ...days, leader: z.string().max(40), staff: z.string().max(40) })
export type RosterWish = z.output<typeof rosterWish>
/** `seen`: the fingerprint of the proposal. */
export const adoptRosterInput = rosterWish.extend({ eventId: idInput, seen: z.string().max(40) })
export const saveShiftInput = inEvent.extend({
  shiftId: idInput.nullable(),
  revision: z.int32().default(0),
  role: z.enum(DUTY_ROLES),
  from: z.string().max(16),
  to: z.string().max(16),
  holderId: someId,
  remove: z.boolean().default(false),
})
export const dutyLeaveInput = inEvent.extend({ ...days, participationId: idInput })
export const endDutyLeaveInput = inEvent.extend({ leaveId: idInput })
export const askSwapInput = ofShift.extend({ otherId: idInput })
export const answerSwapInput = askSwapInput.extend({ answer: z.enum(["yes", "no"]) })
export const shiftNoteInput = ofShift.extend({ note: z.string().trim().min(1).max(2000) })
/** `seen`: the fingerprint of the note and the incidents that were shown. */
export const takeOverInput = ofShift.extend({ seen: z.string().max(40) })
/** `month`: "2027-01", or "" for the whole roster. `holiday`: a day of the holiday whose roster is wanted instead. */
export const dutyPaperInput = z.object({
  eventId: z.string(),
  month: z.string().max(7).default(""),
  holiday: calendarDay.optional(),
  format: reportFormat,
})

/** People of the directory for the office's duty: picked ones, and today's members of a body. `role` "": for contingency plans alone. */
export const officePeopleInput = z.object({
  personIds: someone.default([]),
  bodyId: z.string().max(64).default(""),
  role: z.enum(["", ...DUTY_ROLES]).default(""),
})
