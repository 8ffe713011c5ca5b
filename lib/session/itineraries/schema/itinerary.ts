import { z } from "zod"
import { frozenSeatV1 } from "@/lib/core/venues/schema/frozen"
import { frozenFormat } from "@/lib/kernel/frozen"

const role = z.enum(["ATTEND", "CHAIR", "SPEAK", "SERVE"])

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
  /** The names of those who now chair or speak beside the reader, and of those who no longer do. */
  z.object({
    code: z.literal("stage_changed"),
    ...about,
    role,
    joined: z.array(z.string()),
    left: z.array(z.string()),
  }),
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

/** NoticeRecipient.changes. */
export const changesFormat = frozenFormat(z.array(changeV1))
