import type ICAL from "ical.js"
import { type Bounce, readBounce } from "./bounce"

type Component = InstanceType<typeof ICAL.Component>
type Time = InstanceType<typeof ICAL.Time>

/** The answer of a calendar program to an invitation (RFC 5546 §3.2.3). */
export type CalendarReply = {
  readonly uid: string
  readonly sequence: number
  readonly email: string
  readonly state: string
  readonly comment: string
  /** For one date of a series. Times are ISO instants, or local times where the mail defines no zone. */
  readonly recurrenceId?: string
  readonly andLater: boolean
  readonly start?: string
}
export type IncomingMail = { readonly bounce: Bounce } | { readonly replies: readonly CalendarReply[] }

/** The answers that are read from one mail: one to a series, and one to each of its dates. */
const MOST_REPLIES = 400

function timeIn(event: Component, name: string): string | undefined {
  const time = event.getFirstPropertyValue(name) as Time | null
  if (!time) return undefined
  return time.isDate || time.zone.tzid === "floating" ? time.toString() : time.toJSDate().toISOString()
}

function repliesIn(event: Component): CalendarReply[] {
  const value = (name: string): string => String(event.getFirstPropertyValue(name) ?? "")
  const about = {
    uid: value("uid"),
    sequence: Number(value("sequence")),
    recurrenceId: timeIn(event, "recurrence-id"),
    andLater: event.getFirstProperty("recurrence-id")?.getFirstParameter("range") === "THISANDFUTURE",
    start: timeIn(event, "dtstart"),
  }
  return event.getAllProperties("attendee").map((attendee) => ({
    ...about,
    // Google Calendar keeps the note with the attendee.
    comment:
      value("comment") || String(attendee.getFirstParameter("x-response-comment") ?? "").replace(/\\([,;])/g, "$1"),
    email: String(attendee.getFirstValue()).replace(/^mailto:/i, ""),
    state: String(attendee.getFirstParameter("partstat")).toUpperCase(),
  }))
}

/** What a mail says to us: a bounce or a calendar's reply. Null for any other. May throw. */
async function parseIncoming(source: Uint8Array): Promise<IncomingMail | null> {
  const [{ default: PostalMime, decodeWords }, { default: ical }] = await Promise.all([
    import("postal-mime"),
    import("ical.js"),
  ])
  const mail = await PostalMime.parse(source, { attachmentEncoding: "utf8", forceRfc822Attachments: true })
  const bounce = readBounce(mail, source, decodeWords)
  if (bounce) return { bounce }
  const text = String(mail.attachments.find(({ mimeType }) => /calendar|\/ics/.test(mimeType))?.content ?? "")
  const calendar = text === "" ? null : ical.Component.fromString(text)
  // "Decline and propose a new time" comes as COUNTER.
  if (!calendar || !/^(REPLY|COUNTER)$/i.test(String(calendar.getFirstPropertyValue("method")))) return null
  const all = calendar.getAllSubcomponents("vevent").slice(0, MOST_REPLIES).flatMap(repliesIn).slice(0, MOST_REPLIES)
  const whole = all.filter(({ recurrenceId }) => !recurrenceId)
  // An answer to a series may repeat itself for each changed date, which says nothing more.
  const repeats = (reply: CalendarReply): boolean =>
    whole.some(({ uid, email, state }) => uid === reply.uid && email === reply.email && state === reply.state)
  const replies = [...whole, ...all.filter((reply) => !repeats(reply))]
  return replies.length > 0 ? { replies } : null
}

/** The same, with null also for a mail that cannot be read. Anybody can send one, so the web server runs this aside. */
export const readIncoming = (source: Uint8Array): Promise<IncomingMail | null> =>
  parseIncoming(source).catch(() => null)
