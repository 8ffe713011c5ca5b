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
/** A limit of the office's account with the provider; 0 = the usual one. */
const limit = (most: number) => z.int().min(0).max(most).default(0)

/** Every post of a robot begins with a keyword, so that one which takes the test also takes the real ones. */
export const USUAL_KEYWORD = "会务"

/** The kinds of message that may have an approved SMS template of their own. */
export const TEMPLATE_KINDS = ["plan", "change", "notice", "reminder"] as const

/** How Huiwu signs in to a mail server or a mailbox. All but the first use OAuth2; `oauth` is any other token server. */
export const SIGN_IN_METHODS = ["password", "microsoft", "google", "oauth"] as const
export type SignInMethod = (typeof SIGN_IN_METHODS)[number]

/** The settings of a channel. What `account`, `secret` and `agent` are for each kind: docs/operating/channels.md. */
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
  /** Where a kind has none, `template` serves. */
  templates: z.partialRecord(z.enum(TEMPLATE_KINDS), z.object({ template: text, variables: text })).default({}),
  /** Characters in a variable of an SMS template. */
  valueLength: limit(500),
  perMinute: limit(100_000),
  /** Calls to one interface of a messenger. */
  perSecond: limit(1000),
  perDay: limit(1_000_000),
  perPersonDay: limit(1000),
  connections: limit(8),
  /** How many people the organisation has in 企业微信, which allows failed look-ups in proportion. */
  members: limit(1_000_000),
  /** 钉钉 is not asked what became of a message, which saves calls of the month's allowance. */
  noReports: z.boolean().default(false),
  /** The word that a robot demands in every text. */
  keyword: text,
  /** The address of an HTTP proxy, with user and password if it wants them. */
  proxy: text,
  /** Certificates (PEM) that are trusted beside the public authorities. */
  authority: z.string().trim().max(20_000).default(""),
  /** With OAuth2, `account` is the mailbox and `secret` the client secret. */
  signIn: z.enum(SIGN_IN_METHODS).default("password"),
  /** The directory in Microsoft Entra: its ID or one of its domains. */
  tenant: text,
  clientId: text,
  /** A secret. Without one, the client signs in as itself (RFC 6749 §4.4). */
  refreshToken: z.string().trim().max(4000).default(""),
  tokenUrl: text,
  scope: text,
  /** The last day of the client secret; "" when it is not known. */
  secretExpiresOn: z.union([z.literal(""), z.iso.date()]).default(""),
  /** Whether the administrator has allowed a connection without TLS. "": nobody was asked, as with the mail server of the environment. */
  encryption: z.enum(["", "required", "waived"]).default(""),
  /** Yuan for one segment of an SMS. */
  price: z.number().min(0).max(10).default(0),
  position: z.int().min(1).max(9).default(5),
  /** Only for people who have chosen it. */
  optIn: z.boolean().default(false),
})
export type ChannelSettings = z.output<typeof channelSettings>

/** The names in a list of variables as an administrator types it. */
export const variableNames = (variables: string): string[] => variables.split(/[\s,，、]/).filter(Boolean)

/** What the other side says later of a message, which it names by its own id. */
export type DeliveryReport = {
  readonly providerId: string
  readonly state: "delivered" | "read" | "failed"
  readonly reason?: string
}

/** Why signing in to a mail server or a mailbox fails until somebody changes a setting. */
export const SIGN_IN_CAUSES = [
  "password_off",
  "password_refused",
  "smtp_auth_off",
  "token_refused",
  "oauth_client",
  "oauth_grant",
  "oauth_request",
  "no_tls",
] as const

/** Why a message did not leave, in our own terms. Each has its words in `channels.reasons`. */
export const FAILURE_CAUSES = [
  "no_member",
  "field_missing",
  "unsure",
  "stopped",
  "died",
  "switched_off",
  "address",
  "content",
  "person_limit",
  "too_fast",
  "quota",
  "own_quota",
  "credentials",
  "permission",
  "template",
  "value_length",
  "robot_check",
  "lookups_stopped",
  "certificate",
  "proxy",
  "unknown_answer",
  "all_refused",
  "sender_full",
  "sender_blocked",
  ...SIGN_IN_CAUSES,
  "token_server",
] as const
export type FailureCause = (typeof FAILURE_CAUSES)[number]

/** A reason as it is stored: our cause where we know one, then what the other side said. */
export const reasonText = (cause: FailureCause | undefined, answer: string): string =>
  [cause, answer.trim()].filter(Boolean).join(": ")
