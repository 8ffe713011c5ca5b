import { z } from "zod"
import type { Zone } from "./zoned"

/** A zone in a calendar file. `id`: its TZID, which for an old name is the present one. `text`: its VTIMEZONE. */
export type ZoneDefinition = {
  readonly zone: Zone
  readonly id: string
  readonly text: string
  /**
   * Whether a calendar gets this instant back from its local time. Not if the clocks repeat that time, if a yearly rule cannot say when
   * they change, or if Node.js has other time zone data. Such a time is written in UTC.
   */
  readonly isExactAt: (instant: number) => boolean
}

const party = z.object({ name: z.string(), email: z.string() })

const entry = { start: z.number(), end: z.number(), title: z.string(), place: z.string(), text: z.string() }

/** How an entry repeats. Texts are wall times, "2027-01-12T09:00". `of`: the time that the rule gives a changed date. */
const repetition = z.object({
  rule: z.string(),
  startsLocal: z.string(),
  leftOut: z.array(z.string()),
  changed: z.array(z.object({ ...entry, of: z.string() })),
})

/** A calendar invitation while it waits in the outbox. Times are milliseconds since the epoch. */
export const mailedInvitation = z.object({
  uid: z.string(),
  /** The UID that the same session would have in the mail's calendar file. */
  fileUid: z.string().optional(),
  sequence: z.number(),
  stamp: z.number(),
  ...entry,
  zone: z.string(),
  series: repetition.optional(),
  cancelled: z.boolean(),
  alarmMinutes: z.number(),
  /** `sentBy`: the address of the mail, where that is another. */
  organizer: party.extend({ sentBy: z.string().optional() }),
  attendee: party,
  /** False when no mailbox reads the answers. */
  asksReply: z.boolean().optional(),
})
export type MailedInvitation = z.output<typeof mailedInvitation>
