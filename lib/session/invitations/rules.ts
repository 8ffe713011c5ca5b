import type { Translator } from "next-intl"
import type { MailContent } from "@/lib/core/branding/schema/mail"
import { wordedMail } from "@/lib/core/notices/rules/compose"
import type { MailPayload } from "@/lib/core/notices/schema"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { filledJoinDetails } from "@/lib/kernel/joining/details"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
/** What a calendar was last sent about one meeting. */
export type InvitationState = {
  readonly sequence: number
  /** How many of the latest rises of the sequence were for words alone. */
  readonly rewordings: number
  readonly cancelled: boolean
  readonly timing: string
  readonly wording: string
}

/** Nobody is invited to an open session, because an invitation would block the time. */
export const isOff = (entry: ItineraryEntry): boolean =>
  entry.cancelled || entry.open === true || entry.away !== undefined

/** What to send now; null for nothing. Every update raises the sequence, because a calendar may ignore one that does not. */
export function nextInvitation(before: InvitationState | undefined, entry: ItineraryEntry): InvitationState | null {
  const cancelled = isOff(entry)
  if (cancelled && (before?.cancelled ?? true)) return null
  // The link is the place of somebody who attends online.
  const place = [entry.venue, entry.room, ...(entry.remote ? [entry.joinUrl] : [])]
  const timing = fingerprint([entry.startsAt, entry.endsAt, ...place, cancelled].join())
  const words = [entry.title, entry.seat?.seatId, entry.chairText, entry.dress, entry.note]
  const wording = fingerprint([...words, ...Object.values(filledJoinDetails(entry))].join())
  if (before?.timing === timing && before.wording === wording) return null
  const rewordings = before?.timing === timing ? before.rewordings + 1 : 0
  return { cancelled, timing, wording, rewordings, sequence: before ? before.sequence + 1 : 0 }
}

/** The mail around an invitation. `facts`: time, place and what else is known, line by line. */
export function invitationWords(
  entry: ItineraryEntry,
  before: InvitationState | undefined,
  facts: readonly string[],
  frame: Pick<MailContent, "locale" | "title" | "button" | "greeting" | "lines">,
  t: Translator<"notices">,
): Pick<MailPayload, "subject" | "text" | "content"> {
  const isExcused = !entry.cancelled && entry.away !== undefined
  const off = entry.cancelled && !entry.removed ? "cancelled" : isExcused ? "excused" : "withdrawn"
  const on = before ? "updated" : "invited"
  const subject = t(`invitation.${isOff(entry) ? off : on}`, { title: entry.title })
  return wordedMail(subject, { ...frame, heading: subject, body: "", summary: facts.filter(Boolean) })
}

/** In a calendar, "Dinner" alone would not say whose. */
export const nameWithEvent = (event: string, session: string): string =>
  session.includes(event) ? session : event.includes(session) ? event : `${event} · ${session}`
