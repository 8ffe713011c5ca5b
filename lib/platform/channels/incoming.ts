import type { DeliveryReport } from "@/lib/kernel/channels"

/** The answer of a calendar program to an invitation (RFC 5546 §3.2.3). */
export type CalendarReply = {
  readonly uid: string
  readonly sequence: number
  readonly email: string
  readonly state: string
  readonly comment: string
}
export type IncomingMail = { readonly report: DeliveryReport } | { readonly reply: CalendarReply }

/** What a mail says to us: a delivery status (RFC 3464) or a calendar's reply. Null for any other. May throw. */
async function parseIncoming(source: Uint8Array): Promise<IncomingMail | null> {
  const [{ default: PostalMime }, { default: ICAL }] = await Promise.all([import("postal-mime"), import("ical.js")])
  const { attachments } = await PostalMime.parse(source, { attachmentEncoding: "utf8", forceRfc822Attachments: true })
  const part = (type: RegExp): string => String(attachments.find(({ mimeType }) => type.test(mimeType))?.content ?? "")
  const field = (text: string, name: string) => new RegExp(`^${name}:\\s{0,20}(.{1,300})`, "im").exec(text)?.[1]?.trim()
  const status = part(/delivery-status/)
  const state = field(status, "Action")?.toLowerCase()
  const providerId = field(part(/rfc822/), "Message-ID")
  if (providerId && (state === "failed" || state === "delivered"))
    return { report: { providerId, state, reason: field(status, "Diagnostic-Code") ?? field(status, "Status") } }
  const text = part(/calendar|\/ics/)
  const calendar = text === "" ? null : ICAL.Component.fromString(text)
  const event = calendar?.getFirstSubcomponent("vevent")
  const attendee = event?.getFirstProperty("attendee")
  if (calendar?.getFirstPropertyValue("method") !== "REPLY" || !event || !attendee) return null
  const value = (name: string): string => String(event.getFirstPropertyValue(name) ?? "")
  return {
    reply: {
      uid: value("uid"),
      sequence: Number(value("sequence")),
      comment: value("comment"),
      email: String(attendee.getFirstValue()).replace(/^mailto:/i, ""),
      state: String(attendee.getFirstParameter("partstat")).toUpperCase(),
    },
  }
}

/** The same, with null also for a mail that cannot be read. Anybody can send one, so the web server runs this aside. */
export const readIncoming = (source: Uint8Array): Promise<IncomingMail | null> =>
  parseIncoming(source).catch(() => null)
