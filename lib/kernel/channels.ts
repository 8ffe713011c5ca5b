import { z } from "zod"
/** The ways to one person, in the usual order. */
export const PERSONAL_CHANNELS = ["wecom", "dingtalk", "feishu", "mail", "sms", "folder"] as const
export type PersonalChannel = (typeof PERSONAL_CHANNELS)[number]
export const SENDING_CHANNELS = [...PERSONAL_CHANNELS, "robot"] as const
export type SendingChannel = (typeof SENDING_CHANNELS)[number]
/** `mailbox` only receives: bounces, and replies to invitations. */
export const CHANNEL_KINDS = [...SENDING_CHANNELS, "mailbox"] as const
export type ChannelKind = (typeof CHANNEL_KINDS)[number]

const text = z.string().trim().max(500).default("")

/** The settings of a channel. What `account`, `secret` and `agent` are for each kind: docs/notices.md. */
export const channelSettings = z.object({
  on: z.boolean().default(false),
  provider: z.enum(["", "gateway", "aliyun", "tencent", "wecom", "dingtalk", "feishu"]).default(""),
  /** The server or folder; "" = the vendor's own. */
  url: text,
  account: text,
  secret: text,
  agent: text,
  sign: text,
  template: text,
  /** The variables of an approved SMS template, in its order. */
  variables: text,
  /** 0 = only the vendor's limit. */
  perMinute: z.int().min(0).max(100_000).default(0),
  /** Yuan for one segment of an SMS. */
  price: z.number().min(0).max(10).default(0),
  position: z.int().min(1).max(9).default(5),
  /** Only for people who have chosen it. */
  optIn: z.boolean().default(false),
})
export type ChannelSettings = z.output<typeof channelSettings>

type Limits = {
  readonly perMinute: number
  /** The most messages to one person within so many minutes. */
  readonly perPerson: readonly (readonly [most: number, minutes: number])[]
  /** Minutes within which the other side recognises a message that is sent again. */
  readonly knowsRepeats: number
  /** Whether it makes a phone ring, and so keeps quiet hours. */
  readonly loud: boolean
  /** Whether the vendor asks to avoid :00 and :30. */
  readonly rushed?: boolean
}

/** What the vendors allow. They drop what is beyond it, some without a word. */
export const CHANNEL_LIMITS: Readonly<Record<SendingChannel, Limits>> = {
  wecom: {
    perMinute: 5000,
    perPerson: [
      [30, 1],
      [1000, 60],
    ],
    knowsRepeats: 240,
    loud: true,
    rushed: true,
  },
  dingtalk: { perMinute: 20, perPerson: [[500, 1440]], knowsRepeats: 60, loud: true, rushed: true },
  feishu: { perMinute: 1000, perPerson: [[5, 1]], knowsRepeats: 60, loud: true },
  sms: { perMinute: Infinity, perPerson: [[50, 1440]], knowsRepeats: 0, loud: true },
  robot: { perMinute: 20, perPerson: [], knowsRepeats: 0, loud: true, rushed: true },
  mail: { perMinute: Infinity, perPerson: [], knowsRepeats: Infinity, loud: false },
  folder: { perMinute: Infinity, perPerson: [], knowsRepeats: Infinity, loud: false },
}

/** What the other side says later of a message, which it names by its own id. */
export type DeliveryReport = {
  readonly providerId: string
  readonly state: "delivered" | "read" | "failed"
  readonly reason?: string
}
