import type { ImapFlow } from "imapflow"
import { type ChannelSettings, type FailureCause, reasonText } from "@/lib/kernel/channels"
import { requiresTls, usesOAuth } from "@/lib/kernel/mail-sign-in"
import { runAside } from "../aside"
import { isDemo } from "../demo-mailbox"
import { reasonOf } from "../log"
import { accessToken, forgetAccessToken } from "./access-token"
import { type IncomingMail, readIncoming } from "./incoming"
import { CERTIFICATE_REFUSED, trustOf } from "./network"
import { NotSent } from "./sender"

export const LARGEST = 1_000_000
const AT_ONCE = 200

const readAside = runAside("lib/platform/channels/incoming", { readIncoming })

function causeOf(error: Error, answer: string, settings: ChannelSettings): FailureCause | undefined {
  if (/unsafe login/i.test(answer)) return "permission"
  // Exchange Online takes the token of an application that has no right to the mailbox, and refuses the next command.
  if ("authenticationFailed" in error || /authenticated but not connected/i.test(answer))
    return usesOAuth(settings) ? "token_refused" : "password_refused"
  if (CERTIFICATE_REFUSED.test(answer)) return "certificate"
  if ("tlsFailed" in error && /STARTTLS/.test(answer)) return "no_tls"
  return /proxy/.test(answer) ? "proxy" : undefined
}

/** imapflow calls every refusal "Command failed", and keeps the server's words beside it. */
function mailboxFault(error: unknown, settings: ChannelSettings): string {
  if (error instanceof NotSent) return reasonText(error.verdict?.cause, error.answer)
  if (!(error instanceof Error)) return reasonOf(error)
  const answer =
    "responseText" in error && typeof error.responseText === "string" ? error.responseText : reasonOf(error)
  return reasonText(causeOf(error, answer, settings), answer)
}

async function imapClient(settings: ChannelSettings): Promise<ImapFlow> {
  const { url, account: user, secret, proxy } = settings
  const { ImapFlow } = await import("imapflow")
  const { hostname, port, protocol } = new URL(url)
  const secure = protocol === "imaps:"
  const client = new ImapFlow({
    host: hostname,
    port: Number(port) || (secure ? 993 : 143),
    secure,
    doSTARTTLS: (!secure && requiresTls(settings)) || undefined,
    auth: usesOAuth(settings) ? { user, accessToken: await accessToken(settings) } : { user, pass: secret },
    proxy: proxy || undefined,
    tls: trustOf(settings),
    logger: false,
    connectionTimeout: 10_000,
    socketTimeout: 30_000,
    disableAutoIdle: true,
  })
  // The command that is under way fails with the same error.
  return client.on("error", () => {})
}

/**
 * Hands the unread mails of a mailbox to `take`, oldest first, and marks each as read afterwards. One that was not taken is also
 * flagged, for people to look at. Without `take` it only signs in. Throws when the server cannot be used. A demo opens no mailbox.
 */
export async function readMailbox(
  settings: ChannelSettings,
  take?: (mail: IncomingMail) => Promise<boolean>,
): Promise<void> {
  if (isDemo()) return
  let client: ImapFlow | undefined
  try {
    client = await imapClient(settings)
    await client.connect()
    await client.mailboxOpen("INBOX")
    for (const uid of ((take && (await client.search({ seen: false }, { uid: true }))) || []).slice(0, AT_ONCE)) {
      const { source } = (await client.fetchOne(String(uid), { source: { maxLength: LARGEST } }, { uid: true })) || {}
      // A mail that ends the process beside, or keeps it too long, is left to people like any other that was not understood.
      const mail = source && (await readAside(source).catch(() => null))
      await client.messageFlagsAdd(String(uid), mail && (await take?.(mail)) ? ["\\Seen"] : ["\\Seen", "\\Flagged"], {
        uid: true,
      })
    }
  } catch (error) {
    if (!client?.mailbox) forgetAccessToken(settings)
    throw new Error(mailboxFault(error, settings))
  } finally {
    client?.close()
  }
}
