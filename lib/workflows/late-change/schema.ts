import { z } from "zod"
import { calendarDay, idInput, zonedClockTime } from "@/lib/core/events/schema"
import { CATEGORIES, participantPatch } from "@/lib/core/people/schema"
import { FIELDS, SEXES } from "@/lib/core/people/schema/fields"
import { leavePart } from "@/lib/core/presence/schema"
import { CHANGE_METHODS } from "@/lib/seating/schema/change"

/** UTC minutes since the epoch. */
const minute = z.number().int().min(0).max(100_000_000)
const line = (limit: number) => z.string().trim().max(limit).default("")

const rank = z.coerce.number().int().min(1).max(9999)
const contact = { phone: line(40), email: line(200).pipe(z.union([z.literal(""), z.email()])) }

/** Who does not come, from what, and who approved it (a leader, who need not have an account). */
const absence = { who: idInput, scope: leavePart, reason: line(500), approvedBy: line(50) }

/** What can happen, in the order of the page. */
export const WHATS = [
  "leave",
  "substitute",
  "joins",
  "details",
  "rank",
  "delegation",
  "seat",
  "time",
  "hall",
  "days",
] as const

/** 临时变动: one thing that happened, as the office tells it. */
const whatHappened = z.discriminatedUnion("what", [
  /** `requestId`: the person's waiting request, which the change approves. Its scope and reason then hold. */
  z.object({ what: z.literal("leave"), ...absence, requestId: idInput.optional() }),
  z.object({
    what: z.literal("substitute"),
    ...absence,
    /** The person's request, waiting or approved. Its substitute, scope and reason then hold. */
    requestId: idInput.optional(),
    name: z.string().trim().min(1).max(50),
    post: line(100),
    ...contact,
    diet: FIELDS.diet.input.optional(),
    accessNeeds: FIELDS.accessNeeds.input.optional(),
  }),
  /** Somebody who is not on the list yet. */
  z.object({
    what: z.literal("joins"),
    name: z.string().trim().min(1).max(50),
    sex: z.enum(["", ...SEXES]).optional(),
    category: z.enum(CATEGORIES),
    groupId: z.string().max(64).default(""),
    post: line(FIELDS.post.limit),
    ...contact,
    diet: FIELDS.diet.input.optional(),
    accessNeeds: FIELDS.accessNeeds.input.optional(),
    /** Their place in the order of the rostrum; null for somebody who sits in the hall. */
    rank: z.preprocess((given) => (given === "" ? null : given), rank.nullable()).default(null),
    /** What else was entered in the form for adding a person. The fields above override it. */
    details: participantPatch.optional(),
  }),
  /** A new place in the order of the rostrum. */
  z.object({ what: z.literal("rank"), who: idInput, rank }),
  /** Another delegation or work group. */
  z.object({ what: z.literal("delegation"), who: idInput, groupId: idInput }),
  /** Another name or post; "" = as it is. */
  z.object({ what: z.literal("details"), who: idInput, name: line(50), post: line(100) }),
  /** A seat that cannot be used, as people call it: "7排5座". */
  z.object({ what: z.literal("seat"), hallId: idInput, seat: z.string().trim().min(1).max(60) }),
  /** A meeting at another time, with all meetings below it. `roomId` "" = the same room. */
  z.object({
    what: z.literal("time"),
    meetingId: idInput,
    day: calendarDay,
    from: zonedClockTime,
    /** Its new length, if that changes too. */
    minutes: z.coerce.number().int().min(1).max(44_640).optional(),
    /** The meetings below it stay where they are. */
    alone: z.literal("yes").optional(),
    roomId: z.string().max(64).default(""),
  }),
  /** A room that cannot be used for a part of the event. */
  z.object({ what: z.literal("hall"), roomId: idInput, scope: leavePart }),
  /** Another last day of the event. `from`: when the first meeting that moves there begins; "" = at the same hour. */
  z.object({ what: z.literal("days"), day: calendarDay, from: zonedClockTime.or(z.literal("")).default("") }),
])
export type WhatHappened = z.output<typeof whatHappened>

type OfPlace = Extract<WhatHappened["what"], "seat" | "time" | "hall" | "days">
export const isOfTimeOrRoom = (what: WhatHappened["what"] | "return"): what is Exclude<OfPlace, "seat"> =>
  what === "time" || what === "hall" || what === "days"
/** It is about a seat, a meeting, a room or the event's days, and not about a person. */
export const isOfPlace = (what: WhatHappened["what"] | "return"): what is OfPlace =>
  what === "seat" || isOfTimeOrRoom(what)

/** What happens to a person, and not to a room, a seat or a meeting. */
export type ToPerson = Exclude<WhatHappened, { what: OfPlace }>
export const isToPerson = (happened: WhatHappened): happened is ToPerson => !isOfPlace(happened.what)

/** What is done at each meeting, by its id. A meeting that is missing gets the recommended solution. */
const choices = {
  /** "none": the seats stay as they are. */
  seats: z.record(idInput, z.enum([...CHANGE_METHODS, "none"])).default({}),
  /** What was chosen in the lines of the answers, by "<noun>:<key of the line>". A line that is missing stays as proposed. */
  answers: z.record(z.string().max(300), z.string().max(64)).default({}),
  /** A lost room: whether its meetings rather keep a room, at another time, or the time, in another room. */
  prefer: z.enum(["room", "time"]).default("time"),
  /** Where meetings go, as shown. Empty: to be worked out. */
  places: z.record(idInput, z.object({ from: minute, to: minute, roomId: idInput.nullable() })).default({}),
}
export const changeInput = z.object({ eventId: idInput, happened: whatHappened, ...choices })
export type ChangeInput = z.output<typeof changeInput>
export type Decisions = Pick<ChangeInput, "seats" | "answers">

export const undoChangeInput = z.object({ eventId: idInput, changeId: idInput })
/** `wrong` "": everything is correct. */
export const checkAfterInput = z.object({ versionId: idInput, wrong: line(500) })
