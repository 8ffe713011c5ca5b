import { createHash } from "node:crypto"
import { z } from "zod"
import type { ChannelSettings, FailureCause } from "@/lib/kernel/channels"
import { needsTlsTo, tokenAddress, tokenForm } from "@/lib/kernel/mail-sign-in"
import { outgoingAddress } from "@/lib/kernel/outgoing-address"
import { Recent } from "@/lib/kernel/recent"
import { judgedLookup } from "../call-out"
import { clock } from "../clock"
import { channelWaits, signInRefused } from "./answers/verdict"
import { vendorClient } from "./http"
import { NotSent } from "./sender"

/** The lifetime of a token whose server states none. */
const ASSUMED_SECONDS = 300
/** The part of its lifetime after which a token is replaced, so that it cannot expire on its way. */
const USED_PART = 0.8

/** RFC 6749 §5.1 and §5.2. A token with a space or a control character could not stand in a SASL message. */
const tokenAnswer = z.union([
  z.object({ access_token: z.string().regex(/^[!-~]{1,20000}$/), expires_in: z.coerce.number().optional() }),
  z.object({ error: z.string(), error_description: z.string().optional() }),
])

const CAUSES: ReadonlyMap<string, FailureCause> = new Map([
  ["invalid_client", "oauth_client"],
  ["unauthorized_client", "oauth_client"],
  ["invalid_grant", "oauth_grant"],
])

type Token = { readonly value: string; readonly renewAt: number }

/** Tokens live only in memory. Connections that ask at the same time share one request. */
const tokens = new Recent<{ readonly asked: Promise<Token>; renewAt: number }>(8)

const keyOf = (settings: ChannelSettings): string =>
  createHash("sha256")
    .update(JSON.stringify([tokenAddress(settings), tokenForm(settings), settings.proxy, settings.authority]))
    .digest("hex")

/** The token server's words are shown and logged, and it may quote the request. */
const withoutSecrets = (words: string, { secret, refreshToken }: ChannelSettings): string =>
  [secret, refreshToken]
    .filter((hidden) => hidden !== "")
    .flatMap((hidden) => [hidden, encodeURIComponent(hidden)])
    .reduce((text, hidden) => text.replaceAll(hidden, "…"), words)

/** Names the token server in a failure that has no better cause, because the mail server would be suspected otherwise. */
function blameTokenServer(error: unknown): never {
  if (!(error instanceof NotSent) || error.verdict?.cause) throw error
  throw new NotSent(channelWaits(error.verdict?.minutes ?? 1, "token_server"), error.answer)
}

async function requestToken(settings: ChannelSettings): Promise<Token> {
  const address = outgoingAddress(tokenAddress(settings))
  if (!address.ok) throw new NotSent(channelWaits(10, "token_server"), address.refusal.code)
  if (address.value.startsWith("http:") && needsTlsTo(address.value, settings))
    throw new NotSent(signInRefused("no_tls"), new URL(address.value).origin)
  const client = vendorClient(settings, judgedLookup)
  const askedAt = clock.now().getTime()
  const answer = await client
    .ask(tokenAnswer, address.value, {
      body: String(new URLSearchParams(tokenForm(settings))),
      headers: { "Content-Type": "application/x-www-form-urlencoded", Accept: "application/json" },
    })
    .catch(blameTokenServer)
    .finally(client.close)
  if ("access_token" in answer)
    return { value: answer.access_token, renewAt: askedAt + (answer.expires_in || ASSUMED_SECONDS) * 1000 * USED_PART }
  const { error, error_description: description = "" } = answer
  const words = withoutSecrets(`${error} ${description}`, settings).replace(/\s+/g, " ").slice(0, 300)
  if (error === "temporarily_unavailable") throw new NotSent(channelWaits(1, "token_server"), words)
  throw new NotSent(signInRefused(CAUSES.get(error) ?? "oauth_request"), words)
}

/** A valid OAuth2 access token for a mail server or a mailbox. Throws NotSent. */
export async function accessToken(settings: ChannelSettings): Promise<string> {
  const key = keyOf(settings)
  const known = tokens.get(key)
  const entry =
    known && known.renewAt > clock.now().getTime()
      ? known
      : tokens.set(key, { asked: requestToken(settings), renewAt: Infinity })
  try {
    const { value, renewAt } = await entry.asked
    entry.renewAt = renewAt
    return value
  } catch (error) {
    entry.renewAt = 0
    throw error
  }
}

/** After a refusal: a token holds the permissions of its moment, so only a new one shows that they have been put right. */
export const forgetAccessToken = (settings: ChannelSettings): void => tokens.delete(keyOf(settings))
