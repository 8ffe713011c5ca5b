import type { ChannelKind, ChannelSettings, SignInMethod } from "./channels"
import { isLoopback } from "./link-address"

// The addresses and the scope are those of the providers' documents, which docs/reference/mail-providers.md names.

const SERVERS: Partial<Record<SignInMethod, Partial<Record<ChannelKind, string>>>> = {
  microsoft: { mail: "smtp://smtp.office365.com:587", mailbox: "imaps://outlook.office365.com:993" },
  google: { mail: "smtps://smtp.gmail.com:465", mailbox: "imaps://imap.gmail.com:993" },
}

/** The provider's own server; undefined where the administrator enters one. */
export const presetServer = (kind: ChannelKind, method: SignInMethod): string | undefined => SERVERS[method]?.[kind]

export const usesOAuth = ({ signIn }: ChannelSettings): boolean => signIn !== "password"

/** Who signs in; "" for nobody. The environment has its user in the address, where it stays percent-encoded. */
export const signInUser = ({ account, url }: ChannelSettings): string =>
  account || (URL.canParse(url) ? new URL(url).username : "")

/** Whether a password or a token is sent. */
export const signsIn = (settings: ChannelSettings): boolean => signInUser(settings) !== ""

/** Whether an option in an SMTP address asks nodemailer to do without TLS. */
export function optsOutOfTls(url: string): boolean {
  if (!/^smtps?:/i.test(url) || !URL.canParse(url)) return false
  const options = new URL(url).searchParams
  return options.get("ignoreTLS") === "true" || ![null, "true"].includes(options.get("requireTLS"))
}

const isOnThisMachine = (url: string): boolean => URL.canParse(url) && isLoopback(new URL(url).hostname)

/** Whether the way to `address` leaves this machine, and nobody has allowed it to be unencrypted. */
export const needsTlsTo = (address: string, { encryption, url, proxy }: ChannelSettings): boolean =>
  encryption !== "waived" && !optsOutOfTls(url) && ![address, proxy || address].every(isOnThisMachine)

/** Whether a server without TLS is given nothing. A password that was saved for TLS is kept from this machine's own servers too. */
export const requiresTls = (settings: ChannelSettings): boolean =>
  needsTlsTo(settings.url, settings) || (settings.encryption === "required" && signsIn(settings))

/** The address of the token server; "" for a password. */
export const tokenAddress = ({ signIn, tenant, tokenUrl }: ChannelSettings): string =>
  ({
    password: "",
    microsoft: `https://login.microsoftonline.com/${encodeURIComponent(tenant)}/oauth2/v2.0/token`,
    google: "https://oauth2.googleapis.com/token",
    oauth: tokenUrl,
  })[signIn]

/** The form that asks for an access token: by client credentials (RFC 6749 §4.4.2), or by a refresh token (§6). */
export function tokenForm({ signIn, clientId, secret, refreshToken, scope }: ChannelSettings): Record<string, string> {
  const client = { client_id: clientId, client_secret: secret }
  const asItself = { ...client, grant_type: "client_credentials" }
  const forUser = { ...client, grant_type: "refresh_token", refresh_token: refreshToken }
  if (signIn === "microsoft") return { ...asItself, scope: "https://outlook.office365.com/.default" }
  if (signIn === "google") return forUser
  return { ...(refreshToken === "" ? asItself : forUser), ...(scope !== "" && { scope }) }
}
