import type { ChannelKind, ChannelSettings } from "@/lib/kernel/channels"
import { optsOutOfTls, presetServer, requiresTls, tokenAddress, usesOAuth } from "@/lib/kernel/mail-sign-in"
import { outgoingAddress } from "@/lib/kernel/outgoing-address"

export const isEmailKind = (kind: ChannelKind): kind is "mail" | "mailbox" => kind === "mail" || kind === "mailbox"

/** Other mail servers refuse a sender at localhost, or take its mail for spam. */
const isRealSender = (sender: string): boolean =>
  /[^\s<@]@[^\s<>@]+>?$/.test(sender) && !/@localhost(?:\.localdomain)?>?$/i.test(sender)

/** Adds what the chosen provider implies: its server, and its mailbox as the sender. */
export function withPreset(kind: ChannelKind, settings: ChannelSettings): ChannelSettings {
  const url = presetServer(kind, settings.signIn)
  if (url === undefined) return settings
  return { ...settings, url, sign: kind === "mail" ? settings.sign || settings.account : "" }
}

/** What a mail server or a mailbox needs besides its address, by field. An empty or false value is a fault. */
export function signInNeeds(kind: "mail" | "mailbox", settings: ChannelSettings): Record<string, string | boolean> {
  const { signIn, url, account, secret, tenant, clientId, refreshToken, sign } = settings
  const tokenServer = outgoingAddress(tokenAddress(settings))
  const ofOAuth = {
    account,
    tenant: signIn !== "microsoft" || /^\w[\w.-]*$/.test(tenant),
    tokenUrl: tokenServer.ok && (tokenServer.value.startsWith("https:") || !requiresTls(settings)),
    clientId,
    clientSecret: secret,
    refreshToken: signIn !== "google" || refreshToken,
  }
  return {
    ...(usesOAuth(settings) ? ofOAuth : kind === "mailbox" && { account, secret }),
    tls: !(requiresTls(settings) && optsOutOfTls(url)),
    sender: kind === "mailbox" || isRealSender(sign),
  }
}

/** Whether mail has a sender that the form would refuse. The environment's settings do not come through the form. */
export const lacksSender = (kind: ChannelKind, { sign }: ChannelSettings): boolean =>
  kind === "mail" && !isRealSender(sign)
