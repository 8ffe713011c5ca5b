import { createHash } from "node:crypto"
import type { z } from "zod"
import type { DeliveryReport } from "@/lib/kernel/channels"
import type { MailedInvitation } from "@/lib/kernel/invitation"
import { reasonOf } from "../log"
export type Mail = {
  /** An email address or a phone number. */
  to: string
  subject: string
  text: string
  /** The same whenever this message is sent again. */
  messageId: string
  /** For the variables of an approved SMS template. */
  values?: Readonly<Record<string, string>>
  /** The address of the recipient's own page. */
  page?: string
  calendar?: MailedInvitation
}

export type SendResult =
  | { readonly sent: true; readonly providerId?: string }
  /** `server`: the channel takes nothing at the moment. `unsure`: the message may have been taken, but no answer says so. */
  | { readonly sent: false; readonly fault: "server" | "unsure"; readonly reason: string }
  /** `permanent`: trying again is pointless. */
  | { readonly sent: false; readonly fault: "message"; readonly permanent: boolean; readonly reason: string }

/** Sends by one channel. Never throws: a failure is returned with its reason. `ask`: where the vendor tells only when asked. */
export type MailTransport = {
  send: (mail: Mail) => Promise<SendResult>
  close: () => void
  ask?: (providerId: string) => Promise<DeliveryReport | null>
}

/** Ends a send with its result. */
export class NotSent extends Error {
  readonly result: SendResult

  constructor(fault: "server" | "unsure" | "later" | "never", reason: string) {
    super(reason)
    this.result =
      fault === "later" || fault === "never"
        ? { sent: false, fault: "message", permanent: fault === "never", reason }
        : { sent: false, fault, reason }
  }
}

/** A transport from a function that returns the vendor's id of the message, or throws NotSent. */
export const transportOf = (send: (mail: Mail) => Promise<string | undefined>): MailTransport => ({
  close: () => {},
  send: (mail) =>
    send(mail).then(
      (providerId) => ({ sent: true, providerId }),
      (error) => (error instanceof NotSent ? error : new NotSent("server", reasonOf(error))).result,
    ),
})

/** Milliseconds. */
const WAIT = 10_000
const NEVER_CONNECTED = /REFUSED|NOTFOUND|EAI_AGAIN|UNREACH|CONNECT_TIMEOUT|CERT|SSL|SIGNATURE/

/** `sends`: this call hands a message over, so that a lost answer leaves it open whether it was taken. */
export type VendorCall = { body?: object | string; headers?: Record<string, string>; sends?: boolean }

/** The JSON answer of a vendor, also with a status of 4xx. Throws NotSent, whose reason never holds the address: that may be a secret. */
export async function askVendor<T>(
  shape: z.ZodType<T>,
  url: string,
  { body, headers, sends }: VendorCall = {},
): Promise<T> {
  const unanswered = (reason: string, notTaken: boolean) =>
    new NotSent(sends && !notTaken ? "unsure" : "server", reason)
  const response = await fetch(url, {
    method: body ? "POST" : "GET",
    body: typeof body === "object" ? JSON.stringify(body) : body,
    headers: { "Content-Type": "application/json; charset=utf-8", ...headers },
    redirect: "manual",
    // A little longer than a connection may take, so that the two can be told apart.
    signal: AbortSignal.timeout(WAIT + 2000),
  }).catch((error) => {
    const code = String(error.cause?.code ?? error.name)
    throw unanswered(code, NEVER_CONNECTED.test(code))
  })
  const { status, ok } = response
  const read = shape.safeParse(await response.json().catch(() => null))
  if (status >= 500 || status === 429 || !read.success)
    throw unanswered(`HTTP ${status}`, !ok && (status < 500 || status === 503))
  return read.data
}

/** A short mark of a message. Vendors know a repeat by its text, so two messages of the same words must differ. */
export const messageMark = ({ messageId }: Mail): string =>
  createHash("sha256").update(messageId).digest("hex").slice(0, 32)
