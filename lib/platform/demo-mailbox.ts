import { type MailTransport, transportOf } from "./channels/sender"

/** No name under .invalid resolves (RFC 6761 §6.4). */
const MAILBOX_URL = "smtps://demo-mailbox.invalid"

/** What `huiwu demo` sets. It replaces any mail server of the environment. */
export const DEMO_SETTINGS = {
  HUIWU_DEMO: "1",
  SMTP_URL: MAILBOX_URL,
  SMTP_OAUTH_TOKEN_URL: "",
  MAIL_FROM: "events@example.org",
} as const

/** The `providerId` of each outbox row that the mailbox has received begins with this. */
export const RECEIVED_BY_DEMO = "demo:"

/** A demo sends nothing, by any channel. It takes both settings, so that no real installation loses its messages. */
export const isDemo = (): boolean =>
  process.env.SMTP_URL === MAILBOX_URL && process.env.HUIWU_DEMO === DEMO_SETTINGS.HUIWU_DEMO

/** Accepts every message and opens no connection. The mailbox page shows the outbox's own rows, so no link is stored. */
export const demoTransport = (): MailTransport => transportOf(async ({ messageId }) => RECEIVED_BY_DEMO + messageId)
