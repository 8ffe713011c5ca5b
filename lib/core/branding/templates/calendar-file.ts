import { writeIcs } from "@/lib/platform/ics"
import type { MailContent } from "../schema/mail"

/** SEQUENCE has 31 bits, which seconds since 1970 would fill in 2038. */
const SEQUENCE_EPOCH = Date.UTC(2020, 0, 1)

/** The calendar file of a mail. The sequence is the second of writing, so that a later file replaces an earlier one. */
export const writeCalendarFile = ({ title, calendar = [] }: MailContent, url: string | undefined, now: Date): string =>
  writeIcs(
    title,
    calendar.map(({ start, end, text, cancelled = false, ...entry }) => ({
      ...entry,
      sequence: Math.floor((now.getTime() - SEQUENCE_EPOCH) / 1000),
      stamp: now,
      start: new Date(start),
      end: new Date(end),
      text: [text, url].filter(Boolean).join("\n"),
      kind: "",
      cancelled,
    })),
  )
