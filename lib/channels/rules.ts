import type { Say } from "next-intl"
import type { ChannelKind, ChannelSettings, PersonalChannel } from "@/lib/kernel/channels"
import { PERSONAL_CHANNELS } from "@/lib/kernel/channels"
import { oncePer } from "@/lib/kernel/recent"
import type { OpenChannels } from "./schema"
/** The personal channels that are on, in the office's order. */
export const offeredChannels = oncePer((open: OpenChannels): PersonalChannel[] =>
  PERSONAL_CHANNELS.filter((kind) => open.has(kind)).sort(
    (a, b) => (open.get(a)?.position ?? 0) - (open.get(b)?.position ?? 0),
  ),
)

/** The channels by which somebody is tried, one after the other. Where there is none, a mail waits for a mail server. `chosen`: their own order. */
export function routeOf(
  open: OpenChannels,
  { email, phone }: { email: string; phone: string },
  chosen: readonly PersonalChannel[] | null,
): PersonalChannel[] {
  const reaches = (kind: PersonalChannel): boolean =>
    kind === "mail" ? email !== "" : kind === "folder" ? email + phone !== "" : /^1\d{10}$/.test(phone)
  const route = (chosen ?? offeredChannels(open).filter((kind) => !open.get(kind)?.optIn)).filter(
    (kind) => open.has(kind) && reaches(kind),
  )
  return route.length === 0 && !open.has("mail") && reaches("mail") && (chosen?.includes("mail") ?? true)
    ? ["mail"]
    : route
}

/** Whether a message would leave, and not only wait for a mail server. */
export const hasOpenChannel = (open: OpenChannels, route: readonly PersonalChannel[]): boolean =>
  route.some((kind) => open.has(kind))

/** Up to 70 characters are one segment; a longer text is cut into 67s. The signature in its brackets counts. */
export const smsSegments = (characters: number, sign: string): number => {
  const all = characters + sign.length + 2
  return all <= 70 ? 1 : Math.ceil(all / 67)
}

/** The first setting without which a channel cannot work. A password in an address would be shown, so none is taken there. */
export function faultySetting(
  kind: ChannelKind,
  { url, provider, account, secret, agent, sign, template, variables }: ChannelSettings,
): string | undefined {
  const isUrl = (text: string, scheme: string): boolean =>
    URL.canParse(text) &&
    [`${scheme}:`, `${scheme}s:`].includes(new URL(text).protocol) &&
    new URL(text).password === ""
  const app = { account, secret, url: url === "" || isUrl(url, "http") }
  const approved = {
    ...app,
    sign,
    template,
    agent: provider === "aliyun" || agent,
    variables: variables.split(/[\s,]/).every((name) => ["", "name", "event", "title", "detail"].includes(name)),
  }
  const needs = {
    wecom: { ...app, agent: Number(agent) },
    dingtalk: { ...app, agent: Number(agent) },
    feishu: app,
    mail: { url: isUrl(url, "smtp"), sign: sign.includes("@") },
    sms: provider === "aliyun" || provider === "tencent" ? approved : { url: isUrl(url, "http"), secret, sign },
    folder: { url: /^(?:\/|[A-Za-z]:\\)/.test(url) },
    robot: { secret: isUrl(secret.split(/\s/)[0] ?? "", "http") },
    mailbox: { url: isUrl(url, "imap"), account, secret },
  }
  return Object.entries(needs[kind]).find(([, given]) => !given)?.[0]
}

const OWN_REASONS = ["no_member", "field_missing", "unsure", "stopped", "switched_off"] as const

/** Why a message failed: our own reasons in words, the other side's as they came. */
export function failureWords(reason: string, t: Say<"channels">): string {
  const own = OWN_REASONS.find((known) => known === reason)
  return own ? t(`reasons.${own}`) : reason
}
