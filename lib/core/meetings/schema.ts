import { z } from "zod"
import { idInput, isoDay, zonedClockTime } from "@/lib/core/events/schema"
import type { HoldRefusal } from "@/lib/core/holds/schema"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { FIELDS } from "@/lib/core/people/schema/fields"
import type { LocalTimeRefusal } from "@/lib/kernel/clock-change"
import type { JoinDetails } from "@/lib/kernel/joining/details"
import { joinInputs } from "./schema/joining"
import { kindFromWords } from "./schema/kinds"

/** The roles a person can have at a meeting. */
export const SCOPE_ROLES = ["ATTEND", "CHAIR", "SPEAK", "SERVE", "DRIVE", "DUTY"] as const
export type ScopeRole = (typeof SCOPE_ROLES)[number]

/**
 * One item of a scope. `ref` by kind: CATEGORY → a Category; GROUP → the name of the group; EXECUTIVE_GROUP → 一/二/三,
 * "" = all; DUTY → a duty in the group or the presidium (副团长, 组长, 秘书长). HEADS = all 团长, or as chair of a
 * delegation's meeting the head of that delegation. PERSON uses participationId. TEXT = words that match nobody on the
 * roster (e.g. 县人大常委会主任), kept in `ref`. UNIT → the name of an organisation. OPTION uses optionId, and has its label in `ref`.
 */
export const SCOPE_KINDS = [
  "CATEGORY",
  "GROUP",
  "PRESIDIUM",
  "STANDING_CHAIRS",
  "HEADS",
  "EXECUTIVE_GROUP",
  "DUTY",
  "PERSON",
  "TEXT",
  "UNIT",
  "OPTION",
] as const
export type ScopeKind = (typeof SCOPE_KINDS)[number]
/** Somebody is called for these agenda items only, numbered from 1. `arrivalMinutes`: a typed time, counted from the meeting's start. */
export type ItemCall = { agendaItems: number[]; arrivalMinutes?: number }
/** The participations that report on an item, and the others that attend it. An empty list is left out. */
type ItemPeople = { reporterIds?: string[]; attendeeIds?: string[] }
/** `speaker`: who reports, as it is displayed. */
export type AgendaItem = ItemPeople & { title: string; minutes: number | null; speaker: string }
export type CallRefusal =
  | { readonly code: "call_item_missing"; readonly name: string; readonly number: number }
  | { readonly code: "call_item_removed" | "call_time_outside" | "call_unread"; readonly name: string }

export type ScopeItem = Partial<ItemCall> & {
  role: ScopeRole
  kind: ScopeKind
  ref: string
  participationId: string | null
  optionId?: string
  /** 可不参加; undefined = required. */
  optional?: boolean
  /** A chair who is billed as moderator. */
  moderator?: boolean
}

export const MOST_OTHER_ROOMS = 20
export const LONGEST_DESCRIPTION = 4000
export const LONGEST_TRACK = 80

/** This meeting starts at least `minutes` and `days` (whole calendar days) after the end of another one. */
export const waitsFor = z.object({
  meetingId: idInput,
  minutes: z.number().int().min(0).max(1440).default(0),
  days: z.number().int().min(0).max(60).default(0),
})
export type WaitsFor = z.output<typeof waitsFor>

/**
 * A meeting as the rules see it. Times are minutes since the epoch (UTC), null for a heading or an unscheduled meeting.
 */
export type MeetingPlan = Partial<JoinDetails> & {
  id: string
  eventId: string
  parentId: string | null
  code: string
  title: string
  /** A kind of lib/core/meetings/schema/kinds.ts, or free text. */
  kind: string
  from: number | null
  to: number | null
  roomId: string | null
  /** Rooms that it takes besides the main one. See `roomIdsOf`. */
  otherRoomIds?: readonly string[]
  layout: string
  description?: string
  track?: string
  /** People sit where they like. */
  freeSeating?: boolean
  /** It opens the event. See `findEventStart`. */
  opensEvent?: boolean
  /** A speaker has dropped out, and nobody took over. See `lacksSpeaker`. */
  lostSpeaker?: boolean
  scopes: readonly ScopeItem[]
  scopeText: string
  chairText: string
  note: string
  dress: string
  position: number
  cancelled: boolean
  /** It is recorded as closed. The findings' copy of the plan does not say so. */
  closed?: boolean
  revision: number
  agenda: readonly AgendaItem[]
  /** Planned length in minutes while the meeting has no time. */
  minutes?: number | null
  /** Equipment the agenda needs, in the words used for rooms. */
  equipment?: readonly string[]
  /** ISO days on which the meeting may take place; none = any day of the event. */
  allowedDays?: readonly string[]
  waitsFor?: readonly WaitsFor[]
  /** Automatic arrangement does not move the meeting. */
  pinned?: boolean
  /** UID or guid in the file it was imported from. */
  externalId?: string
  /** The columns of that file for which it has no field, if there are any. */
  keptColumns?: KeptColumns
}

/**
 * One day and two clock times in the event's zone. All empty = not scheduled (or a heading). `endDay` "" = the same
 * day.
 */
const when = {
  day: z.union([isoDay, z.literal("")]).default(""),
  from: z.union([zonedClockTime, z.literal("")]).default(""),
  to: z.union([zonedClockTime, z.literal("")]).default(""),
  endDay: z.union([isoDay, z.literal("")]).default(""),
}

/**
 * The fields of a meeting's form. Scope and chair are text ("全体代表；列席人员"). `people` adds single persons by
 * participation id, e.g. when a name is ambiguous.
 */
const meetingFields = z.object({
  code: z.string().trim().max(40).default(""),
  title: z.string().trim().min(1).max(200),
  /** A kind of lib/core/meetings/schema/kinds.ts, or free text. */
  kind: z
    .string()
    .trim()
    .min(1)
    .max(40)
    .transform((words) => kindFromWords(words)),
  parentId: idInput.nullable().default(null),
  ...when,
  roomId: idInput.nullable().default(null),
  layout: z.string().trim().max(40).default(""),
  scopeText: z.string().trim().max(500).default(""),
  chairText: z.string().trim().max(200).default(""),
  people: z
    .array(
      z.object({
        role: z.enum(SCOPE_ROLES),
        participationId: idInput,
        optional: z.boolean().optional(),
        moderator: z.boolean().optional(),
      }),
    )
    // A session can name everybody of a large list, one by one.
    .max(20_000)
    .default([]),
  /** Speakers and moderators who are not on the list yet. */
  newPeople: z
    .array(
      z.object({
        name: FIELDS.name.input.min(1),
        unit: FIELDS.unit.input.default(""),
        billing: z.enum(["SPEAKER", "MODERATOR"]),
      }),
    )
    .max(50)
    .optional(),
  /** The new people also attend the rest of the event. Otherwise they come only to their own sessions. */
  newPeopleAttend: z.boolean().optional(),
  // Where one of these is left out, the meeting keeps what it has.
  otherRoomIds: z.array(idInput).max(MOST_OTHER_ROOMS).optional(),
  ...joinInputs,
  description: z.string().trim().max(LONGEST_DESCRIPTION).optional(),
  track: z.string().trim().max(LONGEST_TRACK).optional(),
  freeSeating: z.boolean().optional(),
  opensEvent: z.boolean().optional(),
  /** Existing items to remove that the text does not name (e.g. speakers from an imported programme). */
  without: z
    .array(z.object({ role: z.enum(SCOPE_ROLES), kind: z.enum(SCOPE_KINDS), ref: z.string().max(200) }))
    .max(500)
    .default([]),
  note: z.string().trim().max(2000).default(""),
  dress: z.string().trim().max(200).default(""),
  /** Planned length in minutes while the meeting has no time. */
  minutes: z.number().int().min(5).max(1440).nullable().default(null),
  equipment: z.array(z.string().trim().min(1).max(30)).max(20).default([]),
  allowedDays: z.array(isoDay).max(60).default([]),
  waitsFor: z.array(waitsFor).max(20).default([]),
  pinned: z.boolean().default(false),
})
export type MeetingFields = z.output<typeof meetingFields>

const oneMeeting = { eventId: idInput, meetingId: idInput }
/** The revision of the meeting the user was looking at. */
const seen = { revision: z.number().int().min(0) }
const minute = z.number().int().min(0).max(100_000_000)

export const createMeetingInput = meetingFields.extend({ eventId: idInput })
export type CreateMeeting = z.output<typeof createMeetingInput>

export const updateMeetingInput = meetingFields.extend({ ...oneMeeting, ...seen })
export type UpdateMeeting = z.output<typeof updateMeetingInput>

/** A new time (minutes since the epoch, both null = unscheduled) or room. `family`: meetings below it move too. */
export const moveMeetingInput = z.object({
  ...oneMeeting,
  ...seen,
  from: minute.nullable(),
  to: minute.nullable(),
  roomId: idInput.nullable(),
  family: z.boolean().default(false),
  /** The other groups of its slot get the same time. */
  slot: z.boolean().optional(),
})
export type MoveMeeting = z.output<typeof moveMeetingInput>

/** Moves several meetings at once, all or none (e.g. to undo the move of a family). */
export const moveMeetingsInput = z.object({
  eventId: idInput,
  moves: z
    .array(moveMeetingInput.omit({ eventId: true, family: true, slot: true }))
    .min(1)
    .max(500)
    .refine((moves) => new Set(moves.map((move) => move.meetingId)).size === moves.length),
})
export type MoveMeetings = z.output<typeof moveMeetingsInput>

/** Copies a meeting to the given day ("" = not scheduled) at the same clock times. `keepRoom`: in the same room. */
export const copyMeetingInput = z.object({
  ...oneMeeting,
  title: z.string().trim().min(1).max(200),
  day: when.day,
  keepRoom: z.boolean().default(false),
})
export type CopyMeeting = z.output<typeof copyMeetingInput>

export const cancelMeetingInput = z.object({ ...oneMeeting, ...seen })
export type CancelMeeting = z.output<typeof cancelMeetingInput>

/** `confirmed`: the user has seen what depends on the meeting. */
export const deleteMeetingInput = z.object({ ...oneMeeting, confirmed: z.boolean().default(false) })
export type DeleteMeeting = z.output<typeof deleteMeetingInput>

export const MOST_AGENDA_ITEMS = 100
export const LONGEST_AGENDA_ITEM = 300

export const setAgendaInput = z.object({
  ...oneMeeting,
  ...seen,
  items: z
    .array(
      z.object({
        title: z.string().trim().min(1).max(LONGEST_AGENDA_ITEM),
        minutes: z.number().int().min(1).max(1440).nullable(),
        speaker: z.string().trim().max(100).default(""),
      }),
    )
    .max(MOST_AGENDA_ITEMS),
})
export type SetAgenda = z.output<typeof setAgendaInput>

/** Refusals of the stores of meetings. `from`, `until` and `now` are formatted times in the event's zone. */
export type MeetingRefusal =
  | { readonly code: "meeting_has_register" }
  | { readonly code: "meeting_has_minutes" }
  | { readonly code: "meeting_has_seats" }
  | { readonly code: "no_such_event" }
  | { readonly code: "not_allowed" }
  | { readonly code: "event_archived" }
  | { readonly code: "meeting_closed"; readonly title: string }
  | { readonly code: "no_such_meeting" }
  | { readonly code: "no_such_room" }
  | { readonly code: "no_such_parent" }
  | { readonly code: "no_such_person" }
  | { readonly code: "meeting_ring" }
  | { readonly code: "meeting_waits_ring" }
  | CallRefusal
  | { readonly code: "code_taken"; readonly meetingCode: string; readonly title: string }
  | LocalTimeRefusal
  | { readonly code: "ends_before_start" }
  | { readonly code: "meeting_too_long"; readonly hours: number }
  | { readonly code: "meeting_changed_meanwhile"; readonly title: string; readonly now: string }
  | {
      readonly code: "meeting_has_more"
      readonly sheets: number
      readonly children: number
      readonly seats: number
      readonly tasks: number
      readonly notices: number
    }
  | HoldRefusal
