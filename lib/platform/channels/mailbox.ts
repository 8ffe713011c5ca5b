import type { ChannelSettings, DeliveryReport } from "@/lib/kernel/channels"
/** The answer of a calendar program to an invitation (RFC 5546 §3.2.3). */
export type CalendarReply = {
  readonly uid: string
  readonly sequence: number
  readonly email: string
  readonly state: string
  readonly comment: string
}
export type IncomingMail = { readonly report: DeliveryReport } | { readonly reply: CalendarReply }

const LARGEST = 1_000_000
const AT_ONCE = 200

/** What a mail says to us: a delivery status (RFC 3464) or a calendar's reply. Null for any other, also one that cannot be read. */
async function readIncoming(source: Buffer): Promise<IncomingMail | null> {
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

/**
 * Hands the unread mails of a mailbox to `take`, oldest first, and marks each as read afterwards. One that was not taken is also
 * flagged, for people to look at. Without `take` it only signs in. Throws when the server cannot be used.
 */
export async function readMailbox(
  { url, account, secret }: ChannelSettings,
  take?: (mail: IncomingMail) => Promise<boolean>,
): Promise<void> {
  const { ImapFlow } = await import("imapflow")
  const { hostname, port, protocol } = new URL(url)
  const secure = protocol === "imaps:"
  const client = new ImapFlow({
    host: hostname,
    port: Number(port) || (secure ? 993 : 143),
    secure,
    auth: { user: account, pass: secret },
    logger: false,
    connectionTimeout: 10_000,
    socketTimeout: 30_000,
    disableAutoIdle: true,
  })
  // The command that is under way fails with the same error.
  client.on("error", () => {})
  try {
    await client.connect()
    await client.mailboxOpen("INBOX")
    for (const uid of ((take && (await client.search({ seen: false }, { uid: true }))) || []).slice(0, AT_ONCE)) {
      const { source } = (await client.fetchOne(String(uid), { source: { maxLength: LARGEST } }, { uid: true })) || {}
      const mail = source && (await readIncoming(source).catch(() => null))
      await client.messageFlagsAdd(String(uid), mail && (await take?.(mail)) ? ["\\Seen"] : ["\\Seen", "\\Flagged"], {
        uid: true,
      })
    }
  } finally {
    client.close()
  }
}
