import { z } from "zod"
import { frozenJoinDetails } from "@/lib/core/meetings/schema/joining"
import { frozenSeatV1 } from "@/lib/core/venues/schema/frozen"
import { frozenFormat } from "@/lib/kernel/frozen"

const role = z.enum(["ATTEND", "CHAIR", "SPEAK", "SERVE"])

const entryV1 = z.object({
  meetingId: z.string(),
  title: z.string(),
  role,
  startsAt: z.string(),
  endsAt: z.string(),
  room: z.string(),
  floor: z.string(),
  venue: z.string(),
  address: z.string(),
  ...frozenJoinDetails,
  /** The person joins by link. The line then has no room, address or seat. */
  remote: z.boolean().optional(),
  /** The person attends the event online, and this meeting cannot be joined that way. */
  roomOnly: z.boolean().optional(),
  seat: frozenSeatV1.extend({ hallId: z.string() }).nullable(),
  chairText: z.string(),
  note: z.string(),
  dress: z.string(),
  /** The meeting is cancelled, or no longer concerns this person (`removed`). */
  cancelled: z.boolean(),
  /** The session is open to all, and this person has no role in it. */
  open: z.boolean().optional(),
  /** The person does not come; undefined when they do. */
  away: z.enum(["onLeave", "substituted"]).optional(),
  /**
   * The meeting concerned this person in an earlier version. Kept so that calendars delete it; never shown on pages.
   */
  removed: z.boolean(),
  /** Calendar SEQUENCE: the number of published versions that changed this line since it first appeared. */
  sequence: z.number(),
})

/** Itinerary.entries: one person's lines in one published version. */
export const entriesFormat = frozenFormat(z.array(entryV1))

const about = { meetingId: z.string(), title: z.string() }
/** Items of an agenda, each with its number there. */
const speeches = z.array(z.object({ number: z.number(), title: z.string() }))

const changeV1 = z.discriminatedUnion("code", [
  z.object({
    code: z.literal("meeting_added"),
    ...about,
    startsAt: z.string(),
    endsAt: z.string(),
    room: z.string(),
    open: z.boolean().optional(),
    remote: z.boolean().optional(),
  }),
  z.object({ code: z.literal("meeting_removed"), ...about, startsAt: z.string() }),
  z.object({ code: z.literal("meeting_cancelled"), ...about, startsAt: z.string() }),
  z.object({ code: z.literal("meeting_renamed"), ...about, before: z.string() }),
  z.object({
    code: z.literal("time_changed"),
    ...about,
    startsAt: z.string(),
    endsAt: z.string(),
    beforeStartsAt: z.string(),
    beforeEndsAt: z.string(),
  }),
  z.object({
    code: z.literal("room_changed"),
    ...about,
    room: z.string(),
    before: z.string(),
    remote: z.boolean().optional(),
    wasRemote: z.boolean().optional(),
  }),
  /** It does not hold the joining details, which readers take from their present schedule. */
  z.object({ code: z.literal("link_changed"), ...about, news: z.enum(["given", "changed", "withdrawn"]) }),
  z.object({ code: z.literal("seat_given"), ...about, seat: frozenSeatV1 }),
  z.object({ code: z.literal("seat_changed"), ...about, seat: frozenSeatV1, before: frozenSeatV1 }),
  z.object({ code: z.literal("seat_withdrawn"), ...about, before: frozenSeatV1 }),
  z.object({ code: z.literal("role_changed"), ...about, role, before: role }),
  z.object({ code: z.literal("dress_changed"), ...about, dress: z.string(), before: z.string() }),
  z.object({ code: z.literal("note_changed"), ...about, note: z.string(), before: z.string() }),
  z.object({ code: z.literal("speech_changed"), ...about, startsAt: z.string(), items: speeches, before: speeches }),
  z.object({ code: z.literal("person_added") }),
  z.object({ code: z.literal("person_removed") }),
  /** What a late change says to the person beyond their schedule, by language. */
  z.object({
    code: z.literal("late_change"),
    words: z.record(z.string(), z.string()),
    about: z.string().optional(),
    forAll: z.boolean().optional(),
    changeId: z.string().optional(),
    /** The noun whose arrangement the line is about. */
    part: z.string().optional(),
  }),
])

/** Itinerary.changes and NoticeRecipient.changes. */
export const changesFormat = frozenFormat(z.array(changeV1))
