import { createTransport } from "nodemailer"
import parseAddresses from "nodemailer/lib/addressparser"
import type { Mail, MailTransport, SendResult } from "./channels/sender"
import { writeInvitation } from "./ics"

/** True when the environment names a mail server (SMTP_URL). */
export const mailIsSetUp = (): boolean => Boolean(process.env.SMTP_URL)

const sender = (): string => process.env.MAIL_FROM || "会务 <huiwu@localhost>"

/** The Message-ID of an outbox row. It is always the same, so that receivers recognise a repeated delivery. */
export const messageIdFor = (rowId: string): string =>
  `<${rowId}@${/@([A-Za-z0-9.-]+)/.exec(sender())?.[1] ?? "localhost"}>`

export const mailOfEnvironment = () => ({ on: true, url: process.env.SMTP_URL, sign: sender() })

/** The bare address of a sender such as "会务 <huiwu@example.cn>". */
export const senderAddress = (from = sender()): string => parseAddresses(from, { flatten: true })[0]?.address ?? ""

export const MAIL_CONNECTIONS = 4

const escaped = (text: string): string => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`)

/** The same words as HTML, in which only the recipient's own page is a link. */
function htmlOf({ text, page }: Mail): string {
  const html = `<p>${escaped(text).replaceAll("\n\n", "</p><p>").replaceAll("\n", "<br>")}</p>`
  return page ? html.replaceAll(escaped(page), (address) => `<a href="${address}">${address}</a>`) : html
}

/** A transport for the mail server at `url` (smtp://user:password@host:port). Times out after seconds, not minutes. */
export function smtpTransport(url: string, from = sender(), auth?: { user: string; pass: string }): MailTransport {
  const limits = { connectionTimeout: 10_000, greetingTimeout: 10_000, socketTimeout: 20_000 }
  const mailer = createTransport(
    { url, auth, pool: true, maxConnections: MAIL_CONNECTIONS, maxMessages: 1000, maxRequeues: 0, ...limits },
    { from },
  )
  return {
    async send(mail) {
      const { to, subject, text, messageId, page } = mail
      const address = onlyAddress(to)
      if (!address) return { sent: false, fault: "message", permanent: true, reason: "not one address" }
      try {
        const calendar = mail.calendar && writeInvitation(mail.calendar)
        await mailer.sendMail({
          to: { name: "", address },
          subject,
          text,
          messageId,
          html: htmlOf(mail),
          // An alternative and no attachment: with one, mail programs show a file instead of an invitation.
          alternatives: calendar && [
            { contentType: `text/calendar; charset=utf-8; method=${calendar.method}`, content: calendar.content },
          ],
          headers: {
            "Auto-Submitted": "auto-generated",
            ...(page && {
              "List-Unsubscribe": `<${page}/channels>`,
              "List-Unsubscribe-Post": "List-Unsubscribe=One-Click",
            }),
          },
        })
        return { sent: true, providerId: messageId }
      } catch (error) {
        return refused(error)
      }
    },
    close: () => mailer.close(),
  }
}

/** The address, when the text is exactly one: "a@x, b@y" would reach another mailbox too. */
function onlyAddress(text: string): string | null {
  const [first, ...more] = parseAddresses(text, { flatten: true })
  return first && more.length === 0 && first.address === text.trim() ? first.address : null
}

/** What the server answers to these commands concerns one message. Everything before concerns all. */
const OF_THE_MESSAGE = ["RCPT TO", "DATA"]

function refused(error: unknown): SendResult {
  const { responseCode, code, command } = error as { responseCode?: number; code?: string; command?: string }
  const reason = (error instanceof Error ? error.message : String(error)).slice(0, 500)
  if (responseCode !== undefined && OF_THE_MESSAGE.includes(command ?? ""))
    return { sent: false, fault: "message", permanent: responseCode >= 500, reason }
  // Refused by the library itself: an address or a message it cannot send.
  const unsendable = responseCode === undefined && (code === "EENVELOPE" || code === "EMESSAGE")
  return unsendable
    ? { sent: false, fault: "message", permanent: true, reason }
    : { sent: false, fault: "server", reason }
}
