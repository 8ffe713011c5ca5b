import { z } from "zod"
import { calendarDay, idInput, zonedClockTime } from "@/lib/core/events/schema"
import { frozenJoinDetails, joinInputs } from "@/lib/core/meetings/schema/joining"
import { roomInput, roomLayout } from "@/lib/core/venues/schema"
import { occurrenceChoice } from "@/lib/schedule/bookings/schema"
import { MOST_SERIES_DATES, SERIES_SCOPES } from "@/lib/session/series/schema"

/** A larger meeting is planned as an event. */
export const MOST_PEOPLE = 500
export const MOST_AGENDA_ITEMS = 100
export const LONGEST_AGENDA_ITEM = 300

/** 出席 or 列席. */
const PARTS_TAKEN = ["DEPUTY", "OBSERVER"] as const
export type PartTaken = (typeof PARTS_TAKEN)[number]

const someId = z.string().max(64).default("")
/** A person's id, or for a pasted name that is nobody yet, its `PastedName.key`. */
const personKey = z.string().max(240)
/** What a pasted name stands for when it is not a person's id. */
export const AS_NEW = "new"
export const LEFT_OUT = "skip"
export const NO_CHAIR = "none"

const unitPlace = z.object({
  key: personKey,
  unit: z.string().trim().min(1).max(200),
  askedFor: z.string().max(200),
  part: z.enum(PARTS_TAKEN),
  phone: z.string().max(40),
  email: z.string().max(200),
})

/** Who comes: the members of a body, picked people and pasted names, in this order. */
const whoFields = z.object({
  bodyId: someId,
  personIds: z.array(idInput).max(MOST_PEOPLE).default([]),
  names: z.string().max(30_000).default(""),
  /** The units' places of the meeting that is repeated. `key` stands for one in `without`, `parts` and `lastOrder`. */
  places: z.array(unitPlace).max(MOST_PEOPLE).optional(),
  /** By pasted name: the id of the person who is meant, AS_NEW or LEFT_OUT. */
  answers: z.record(personKey, z.string().max(64)).default({}),
  /** Members and pasted people who were taken off the list. */
  without: z.array(personKey).max(MOST_PEOPLE).default([]),
  parts: z.record(personKey, z.enum(PARTS_TAKEN)).default({}),
  /** People who were called for agenda items and now come to the whole meeting. */
  wholeMeeting: z.array(personKey).max(MOST_PEOPLE).optional(),
  /** The order of the meeting that is repeated, in which picked people and pasted places are mixed. */
  lastOrder: z.array(personKey).max(MOST_PEOPLE).optional(),
  /** True: people are seated in the order of the list, whatever rank the directory gives them. */
  asListed: z.boolean().default(false),
  /** With a body and `asListed`: the pasted names come before its other members. */
  pastedFirst: z.boolean().optional(),
})
export type WhoFields = z.output<typeof whoFields>

/** The form 开一个会. Times are in the office's zone. */
const meetingForm = whoFields.extend({
  title: z.string().trim().min(1).max(120),
  day: calendarDay,
  from: zonedClockTime,
  to: zonedClockTime,
  /** "" = it ends on the same day. */
  endDay: z.union([z.literal(""), calendarDay]).default(""),
  /** "" for a meeting that is only online. */
  roomId: z.union([z.literal(""), idInput]).default(""),
  // Where a joining detail or one of the next two is left out, an edit keeps what the meeting has. A new meeting then has assigned seats.
  ...joinInputs,
  /** The keys of those who join by the link although there is a room. */
  onlineIds: z.array(personKey).max(MOST_PEOPLE).optional(),
  assignsSeats: z.boolean().optional(),
  /** False: the body's members only come to it, and it is not one of the body's own meetings. */
  inSeries: z.boolean().default(true),
  /** "" = the first of the list. */
  chair: personKey.default(""),
  /** One item in each line. */
  agenda: z.string().max(10_000).default(""),
  note: z.string().trim().max(2000).default(""),
  contactName: z.string().trim().max(50).default(""),
  contactPhone: z.string().trim().max(30).default(""),
  /** Colleagues who do not run it see only that the room is taken. Without it a correction changes nothing of that. */
  restricted: z.boolean().optional(),
  /** The account that owns each key task; "" = whoever sends the form. */
  owners: z.object({ NOTICE: someId, MATERIALS: someId, NAME_CARDS: someId }).prefault({}),
  /** The sender shows questions. Otherwise an owner without a record is taken for their only namesake, in this meeting alone. */
  showsQuestions: z.boolean().optional(),
})
export type MeetingForm = z.output<typeof meetingForm>

/** The form while it is being filled in. */
export const typedForm = meetingForm.extend({
  title: z.string().max(120),
  day: z.string().max(20),
  from: z.string().max(20),
  to: z.string().max(20),
  endDay: z.string().max(20),
  roomId: someId,
  ...frozenJoinDetails,
})

/** `rule`: an RRULE as for bookings, which may also have no end. `choices`: what becomes of single dates. Without a rule it does not repeat. */
const repeats = {
  rule: z.string().trim().max(300).optional(),
  choices: z.array(occurrenceChoice).max(MOST_SERIES_DATES).optional(),
}
/** For a date of a series. Without it only that date is meant. */
const scope = z.enum(SERIES_SCOPES).optional()

/** `after`: the meeting whose customs are kept. `bookingId`: the booking whose place it takes. */
export const holdInput = meetingForm.extend({ ...repeats, after: someId, bookingId: someId })
export type HoldInput = z.output<typeof holdInput>

export const meetingInput = z.object({ meetingId: idInput })
const seen = { ...meetingInput.shape, revision: z.int32() }
/** `tasksTo`: who takes the open tasks of those whom the edit removes, as an owner is chosen for a task. Without it they keep them. */
export const correctInput = meetingForm.extend({ ...seen, ...repeats, scope, tasksTo: z.string().max(100).optional() })
export type CorrectInput = z.output<typeof correctInput>
/** `reader`: only the messages to people whose name contains it. */
export const reviewCorrectionInput = correctInput.extend({ reader: z.string().trim().max(50).default("") })
export const callOffInput = z.object({ ...seen, scope })
export type CallOffInput = z.output<typeof callOffInput>
export const bookingInput = z.object({ bookingId: idInput })
export const checkerInput = z.object({ checkerId: someId })

/** `meetingId`, `bookingId`: what the form changes or replaces, which is not in its own way. */
export const previewInput = whoFields.extend({
  ...typedForm.pick({
    day: true,
    from: true,
    to: true,
    endDay: true,
    roomId: true,
    owners: true,
    agenda: true,
    onlineIds: true,
  }).shape,
  meetingId: someId,
  bookingId: someId,
  rule: repeats.rule,
  scope,
})
export type PreviewInput = z.output<typeof previewInput>

export const addRoomInput = roomLayout.extend({ name: roomInput.shape.name, venue: z.string().trim().max(60) })
export type AddRoomInput = z.output<typeof addRoomInput>
