import { z } from "zod"
import { calendarDay, clockTime, idInput } from "@/lib/core/events/schema"
import { FIELDS } from "@/lib/core/people/schema/fields"
import { gapsAccepted, seenRevision, yuanRate } from "@/lib/logistics/costs/schema/inputs"
import { MOST_BEDS } from "@/lib/logistics/lodging/schema"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { LETTER_KINDS, MOST_VISIT_PEOPLE, VISIT_KINDS } from "../schema"

const words = (most: number) => z.string().trim().max(most)
const blankOr = <Schema extends z.ZodType<string, string>>(schema: Schema) =>
  z.union([z.literal(""), schema]).default("")
const people = z.array(idInput).max(MOST_VISIT_PEOPLE).default([])
/** One person on each line, as offices paste them. */
const pasted = z.string().max(20_000).default("")
export const visitInput = z.object({ eventId: idInput })

/** Without a title, the visit is called after those who come. Without a last day, it lasts one. */
const visitFields = z.object({
  title: words(120).default(""),
  unit: words(60).min(1),
  purpose: words(300).min(1),
  startsOn: calendarDay,
  endsOn: blankOr(calendarDay),
  contact: words(60).default(""),
})
export type VisitFields = z.output<typeof visitFields>
export const createVisitInput = visitFields.extend({ kind: z.enum(VISIT_KINDS) })
/** `shift`: the programme and the cars move with the first day. */
export const updateVisitInput = visitFields.extend({
  eventId: idInput,
  revision: z.int32(),
  handlerName: words(40).min(1),
  shift: z.boolean().default(true),
})
export const cancelVisitInput = visitInput.extend({ cancelled: z.boolean() })
export const shareVisitInput = visitInput.extend({ userId: idInput })

export const letterInput = visitInput.extend({
  kind: z.enum(LETTER_KINDS),
  number: words(120).min(1),
  datedOn: calendarDay,
  guests: z.int().min(1).max(MOST_VISIT_PEOPLE),
  file: z.file().optional(),
  dropFile: z.boolean().default(false),
})

/** `everywhere`: they take part in all that is in the programme, apart from meals for hosts, and ride in its cars. */
export const addPeopleInput = visitInput.extend({
  side: z.enum(["guest", "deputy", "host"]),
  personIds: people,
  names: pasted,
  everywhere: z.boolean().default(true),
})
export const visitPersonInput = visitInput.extend({ participationId: idInput })
export const editGuestInput = visitPersonInput.extend({
  name: FIELDS.name.input,
  sex: z.enum(["", "MALE", "FEMALE"]),
  unit: FIELDS.unit.input,
  post: FIELDS.post.input,
})

export const removeStopInput = visitInput.extend({ stopId: idInput })
export const stopInput = visitInput.extend({
  stopId: idInput.nullable().default(null),
  revision: seenRevision,
  title: words(80).min(1),
  place: words(80).default(""),
  note: words(500).default(""),
  day: calendarDay,
  from: clockTime,
  to: clockTime,
  attendeeIds: people,
  meal: z
    .object({
      paidBy: z.enum(["office", "guests"]).default("office"),
      price: yuanRate,
      extra: z.int().min(0).max(100).default(0),
      served: z.int().min(0).max(1000).nullable().default(null),
    })
    .optional(),
})

export const visitRoomInput = visitPersonInput.extend({
  hotel: words(60).min(1),
  room: words(20).min(1),
  beds: z.int().min(1).max(MOST_BEDS),
  price: yuanRate,
  arrivesOn: calendarDay,
  leavesOn: calendarDay,
})

/** `fromId` and `toId` are typed names, under the field names that the refusals of cars use. With `backTime` the car waits. */
export const visitRideInput = visitInput.extend({
  requestId: idInput.nullable().default(null),
  fromId: words(40).min(1),
  toId: words(40).min(1),
  day: calendarDay,
  time: clockTime,
  backTime: blankOr(clockTime),
  /** How many of the guests ride. Without it, all do. */
  guests: z.int().min(0).max(1000).optional(),
  attendeeIds: people,
})
export const busLeaderInput = visitInput.extend({ leaderId: blankOr(idInput) })
export const cancelRideInput = visitInput.extend({ requestId: idInput })

export const askApprovalInput = visitInput.extend({ approverId: idInput })
/** `seen`: the mark of the visit that the page showed (rules/approval.ts). */
const seen = visitInput.extend({ seen: z.string().max(40), opinion: words(300).default("") })
export const decideVisitInput = seen
  .extend({ approve: z.boolean() })
  .refine(({ approve, opinion }) => approve || opinion !== "", { path: ["opinion"] })
export const paperApprovalInput = seen.extend({ approverName: words(40).min(1), decidedOn: calendarDay })
export const settleVisitInput = visitInput.extend({ ...gapsAccepted, seen: z.string().max(40) })

export const standardKey = z.object({ validFrom: calendarDay })
export const standardInput = standardKey.extend({
  breakfast: yuanRate,
  lunch: yuanRate,
  dinner: yuanRate,
  fewerHosts: z.boolean().default(false),
})

export const VISIT_PAPERS = ["plan", "approval", "list"] as const
export const visitPaperInput = z.object({
  eventId: z.string(),
  paper: z.enum([...VISIT_PAPERS, "guests", "letter"]),
  format: reportFormat,
})
