import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import type { ChannelKind, ChannelSettings } from "@/lib/kernel/channels"
import { CHANNEL_KINDS, channelSettings, PERSONAL_CHANNELS, TEMPLATE_KINDS } from "@/lib/kernel/channels"
/** An empty secret or refresh token keeps the one that is stored. */
export const saveChannelInput = channelSettings.omit({ encryption: true }).extend({
  kind: z.enum(CHANNEL_KINDS),
  /** Mail, and the password or token, may be sent without TLS. */
  allowPlain: z.boolean().default(false),
})
export const testChannelInput = z.object({
  kind: z.enum(CHANNEL_KINDS),
  to: z.string().trim().max(254).default(""),
  /** The kind of message whose SMS template is tried. */
  templateOf: z.enum(["", ...TEMPLATE_KINDS]).default(""),
})

/** First choice first. */
export const channelOrder = z
  .array(z.enum(PERSONAL_CHANNELS))
  .max(PERSONAL_CHANNELS.length)
  .transform((kinds) => [...new Set(kinds)])
export const chooseChannelsInput = z.object({
  eventId: idInput,
  participationIds: z.array(idInput).min(1).max(5000),
  channels: channelOrder,
})

/** The channels that are switched on. */
export type OpenChannels = ReadonlyMap<ChannelKind, ChannelSettings>

/** The texts that each kind is set up with. */
export const CHANNEL_FIELDS = {
  wecom: ["account", "secret", "agent", "url"],
  dingtalk: ["account", "secret", "agent", "url"],
  feishu: ["account", "secret", "url"],
  sms: ["url", "account", "secret", "agent", "sign", "template", "variables"],
  folder: ["url"],
  robot: ["secret", "keyword"],
} as const

/** The same for a mail server or a mailbox, by how Huiwu signs in. */
export const SIGN_IN_FIELDS = {
  password: ["url", "account", "secret"],
  microsoft: ["account", "tenant", "clientId", "secret"],
  google: ["account", "clientId", "secret", "refreshToken"],
  oauth: ["url", "account", "tokenUrl", "clientId", "secret", "refreshToken", "scope"],
} as const

/** The limits of each kind that differ between accounts. */
export const CHANNEL_LIMIT_FIELDS = {
  wecom: ["members", "perMinute"],
  dingtalk: ["perMinute", "perSecond", "perPersonDay"],
  feishu: ["perMinute", "perSecond"],
  mail: ["perMinute", "perDay", "connections"],
  sms: ["perMinute", "perDay", "perPersonDay", "valueLength"],
  folder: ["perMinute"],
  robot: ["perMinute"],
  mailbox: [],
} as const
