import { unescape as decodePercents } from "node:querystring"
import { Transform } from "node:stream"
import { createTransport } from "nodemailer"
import parseAddresses from "nodemailer/lib/addressparser"
import { limitsOf } from "@/lib/kernel/channel-limits"
import { type ChannelSettings, channelSettings } from "@/lib/kernel/channels"
import { requiresTls, signsIn } from "@/lib/kernel/mail-sign-in"
import { officeLocale } from "@/lib/kernel/office-profile"
import { forgetAccessToken } from "./channels/access-token"
import { smtpFailure } from "./channels/answers/smtp"
import { ADDRESS, channelWaits, UNSURE } from "./channels/answers/verdict"
import { CERTIFICATE_REFUSED, trustOf } from "./channels/network"
import type { Mail, MailTransport, SendFailure, SendResult } from "./channels/sender"
import { failureOf, NotSent } from "./channels/sender"
import { smtpAuth } from "./channels/smtp-auth"
import { composed } from "./mail-message"
import { wordsFor } from "./messages"

/** True when the environment names a mail server (SMTP_URL). */
export const mailIsSetUp = (): boolean => Boolean(process.env.SMTP_URL)

const sender = (organisation = ""): string =>
  process.env.MAIL_FROM ||
  `${organisation ? JSON.stringify(organisation) : wordsFor(officeLocale(), "shell")("product")} <huiwu@localhost>`

/** The Message-ID of an outbox row. It is always the same, so that receivers recognise a repeated delivery. */
export const messageIdFor = (rowId: string, from = ""): string =>
  `<${rowId}@${/@([A-Za-z0-9.-]+)/.exec(senderAddress(from || sender()))?.[1] ?? "localhost"}>`

/** The OAuth2 settings of the environment. The mailbox is the user in SMTP_URL. */
function oauthOfEnvironment(): Partial<ChannelSettings> {
  const url = process.env.SMTP_URL ?? ""
  const tokenUrl = process.env.SMTP_OAUTH_TOKEN_URL
  if (!tokenUrl || !URL.canParse(url)) return {}
  return {
    signIn: "oauth",
    tokenUrl,
    account: decodePercents(new URL(url).username),
    clientId: process.env.SMTP_OAUTH_CLIENT_ID,
    secret: process.env.SMTP_OAUTH_CLIENT_SECRET,
    secretExpiresOn: process.env.SMTP_OAUTH_SECRET_EXPIRES,
    refreshToken: process.env.SMTP_OAUTH_REFRESH_TOKEN,
    scope: process.env.SMTP_OAUTH_SCOPE,
  }
}

export const mailOfEnvironment = (organisation = "") => ({
  on: true,
  url: process.env.SMTP_URL,
  sign: sender(organisation),
  ...oauthOfEnvironment(),
})

/** The bare address of a sender such as "会务 <huiwu@example.cn>". */
export const senderAddress = (from = sender()): string => parseAddresses(from, { flatten: true })[0]?.address ?? ""

/** The name before a sender's address; "" without one. */
export const senderName = (from = sender()): string => parseAddresses(from, { flatten: true })[0]?.name ?? ""

/** Milliseconds. The answer to the end of a mail may take ten minutes, and the server has the mail by then (RFC 5321 §4.5.3.2.6). */
const WAIT = { connection: 10_000, untilHandedOver: 30_000, lastAnswer: 600_000, idle: 20_000 }
/** The code of the error when `untilHandedOver` has passed. */
const STALLED = "ESTALLED"

/** Nodemailer writes a mail in dozens of pieces, and each would be a system call and a packet. */
function inOnePiece(): Transform {
  const pieces: Buffer[] = []
  return new Transform({
    transform(piece: Buffer, _encoding, done) {
      pieces.push(piece)
      done()
    },
    flush: (done) => done(null, Buffer.concat(pieces)),
  })
}

/** A transport for the mail server at `url` (smtp://user:password@host:port). */
export function smtpTransport(url: string, settings = channelSettings.parse({})): MailTransport {
  /** The last stretch of each mail that is under way, by its Message-ID. It ends when the server has been given all of the mail. */
  const outlets = new Map<string, Transform>()
  const connect = () =>
    createTransport({
      url,
      auth: smtpAuth(settings),
      requireTLS: requiresTls({ ...settings, url }),
      proxy: settings.proxy || undefined,
      tls: trustOf(settings),
      pool: true,
      maxConnections: limitsOf("mail", settings).connections,
      maxMessages: 1000,
      maxRequeues: 0,
      connectionTimeout: WAIT.connection,
      greetingTimeout: WAIT.connection,
      socketTimeout: WAIT.lastAnswer,
    }).use("stream", ({ data, message }, done) => {
      const outlet = outlets.get(String(data.messageId))
      if (outlet) message.processFunc((source) => source.pipe(outlet))
      done()
    })
  let mailer: ReturnType<typeof connect> | undefined
  let idle: NodeJS.Timeout | undefined
  /** The outcome of the first sign-in. Other mails wait for it, so that a wrong password is tried once and not by each connection. */
  let firstSignIn: Promise<SendFailure | null> | undefined
  const close = (): void => {
    clearTimeout(idle)
    mailer?.close()
    mailer = undefined
    firstSignIn = undefined
  }
  async function deliver(mail: Mail, address: string, outlet: Transform): Promise<SendResult> {
    clearTimeout(idle)
    outlets.set(mail.messageId, outlet)
    let watch: NodeJS.Timeout | undefined
    // nodemailer has one time-out for all answers. Until it has the mail, a server gets far less; a closed outlet lets none of it out later.
    const stalled = new Promise<never>((_, reject) => {
      watch = setTimeout(() => {
        if (outlet.readableEnded && !mail.isTest) return
        const error = Object.assign(new Error("Timeout"), { code: STALLED })
        reject(error)
        outlet.destroy(error)
      }, WAIT.untilHandedOver)
    })
    try {
      mailer ??= connect()
      await Promise.race([mailer.sendMail(composed(mail, address, settings.sign || sender())), stalled])
      return { sent: true, providerId: mail.messageId }
    } catch (error) {
      if (error instanceof Error && "code" in error && error.code === "EAUTH") forgetAccessToken(settings)
      return refused(error, address, outlet.readableEnded)
    } finally {
      clearTimeout(watch)
      outlets.delete(mail.messageId)
      // A connection that a firewall has dropped in silence would hold up the next mail.
      if (outlets.size === 0) idle = setTimeout(close, WAIT.idle).unref()
    }
  }
  return {
    close,
    async send(mail) {
      const address = onlyAddress(mail.to)
      if (!address) return failureOf(ADDRESS, "not one address")
      const failure = firstSignIn && (await firstSignIn)
      if (failure) return failure
      const outlet = inOnePiece().on("error", () => {})
      // nodemailer reads a mail only once its connection has signed in.
      const signedIn = new Promise<null>((resolve) => outlet.once("pipe", () => resolve(null)))
      const result = deliver(mail, address, outlet)
      if (signsIn({ ...settings, url }))
        firstSignIn ??= Promise.race([signedIn, result]).then((early) => {
          if (early) firstSignIn = undefined
          return early && !early.sent && early.fault === "server" && !early.refusal ? early : null
        })
      return result
    },
  }
}

/** The address, when the text is exactly one: "a@x, b@y" would reach another mailbox too. */
function onlyAddress(text: string): string | null {
  const [first, ...more] = parseAddresses(text, { flatten: true })
  return first && more.length === 0 && first.address === text.trim() ? first.address : null
}

function refused(error: unknown, address: string, handedOver: boolean): SendFailure {
  if (error instanceof NotSent) return failureOf(error.verdict, error.answer)
  const {
    responseCode,
    response = "",
    code,
    command = "",
  } = error as Partial<Record<"response" | "code" | "command", string>> & { responseCode?: number }
  // The words of an outage are shown beside other people's messages.
  const answer = (error instanceof Error ? error.message : String(error)).replaceAll(address, "…").slice(0, 500)
  if (responseCode !== undefined) return smtpFailure(command, response.replaceAll(address, ""), answer)
  // Refused by the library itself: an address or a message it cannot send.
  if (code === "EENVELOPE" || code === "EMESSAGE") return failureOf({ concerns: "message" }, answer)
  if (handedOver) return failureOf(UNSURE, answer)
  // Some servers hang up or fall silent over one recipient.
  if (code === "ECONNECTION" || code === STALLED)
    return { ...failureOf(channelWaits(1), answer), refusal: { isFinal: false } }
  const cause = CERTIFICATE_REFUSED.test(answer) ? "certificate" : code === "EPROXY" ? "proxy" : undefined
  return failureOf(channelWaits(1, cause), answer)
}
