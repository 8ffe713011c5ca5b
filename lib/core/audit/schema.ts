import { z } from "zod"

const word = z.string().trim().max(100).catch("").default("")
const day = z
  .string()
  .regex(/^\d{4}-\d{2}-\d{2}$/)
  .or(z.literal(""))
  .catch("")
  .default("")

/** Actions that hand out names or details of people as a file. */
export const HAND_OUTS = [
  "audit.export",
  "document.print",
  "event.export",
  "file.download",
  "list.export",
  "neighbour.export",
  "notice.links",
  "notice.phone_list",
  "people.export",
  "people.reveal",
  "person.export",
  "schedule.export",
  "token.read",
  "weekly.export",
] as const
export type HandOut = (typeof HAND_OUTS)[number]

/** The filter of the audit page. Invalid values are ignored. */
export const auditFilter = z.object({
  /** Part of the actor's name. */
  who: word,
  /** The beginning of the action: "meeting" or "meeting.move". */
  what: word,
  eventId: word,
  /** ISO days, both included, in the office's zone. */
  from: day,
  to: day,
  /** Part of the subject's title. */
  text: word,
  /** Only rows older than this id. */
  before: z
    .string()
    .regex(/^\d{1,18}$/)
    .nullable()
    .catch(null)
    .default(null),
})
export type AuditFilter = z.output<typeof auditFilter>

/** A field that differs, as text; "" where there is no value. */
export type Difference = { readonly field: string; readonly before: string; readonly after: string }

export type AuditLine = {
  id: string
  /** ISO instant. */
  at: string
  actorName: string
  /** Where the request came from; "" for what did not come by network. */
  address: string
  action: string
  eventTitle: string
  subjectKind: string
  subjectTitle: string
  differences: readonly Difference[]
}

export type AuditPage = { lines: readonly AuditLine[]; older: string | null }
