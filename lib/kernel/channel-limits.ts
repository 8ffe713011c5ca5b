import type { ChannelSettings, SendingChannel } from "./channels"
import { signInUser } from "./mail-sign-in"

const HOUR = 3600
const DAY = 24 * HOUR

export type ChannelLimits = {
  readonly perMinute: number
  readonly perDay: number
  /** Calls to one interface of a messenger. */
  readonly perSecond: number
  /** The most messages to one person within so many seconds. */
  readonly perPerson: readonly (readonly [most: number, seconds: number])[]
  /** How many messages one server has under way at once. */
  readonly connections: number
  /** Minutes within which the other side recognises a message that is sent again. */
  readonly knowsRepeats: number
  /** Whether it makes a phone ring, and so keeps quiet hours. */
  readonly loud: boolean
  /** Whether the vendor asks to avoid :00 and :30. */
  readonly rushed: boolean
}

const OPEN = { perMinute: Infinity, perDay: Infinity, perSecond: Infinity, perPerson: [], connections: 1 } as const
const PHONE = { ...OPEN, loud: true, rushed: false }
const SILENT = { ...OPEN, knowsRepeats: Infinity, loud: false, rushed: false }

/** What the vendors usually allow, with the sources in docs/operating/channels.md. They drop what is beyond it, some without a word. */
const USUAL: Readonly<Record<SendingChannel, ChannelLimits>> = {
  wecom: {
    ...PHONE,
    perMinute: 5000,
    perSecond: 100,
    perPerson: [
      [30, 60],
      [1000, HOUR],
    ],
    connections: 4,
    knowsRepeats: 240,
    rushed: true,
  },
  dingtalk: {
    ...PHONE,
    perMinute: 5000,
    perSecond: 20,
    perPerson: [[500, DAY]],
    connections: 4,
    knowsRepeats: 60,
    rushed: true,
  },
  feishu: { ...PHONE, perMinute: 1000, perSecond: 50, perPerson: [[5, 1]], connections: 4, knowsRepeats: 60 },
  sms: { ...PHONE, perPerson: [[50, DAY]], knowsRepeats: 0 },
  robot: { ...PHONE, perMinute: 20, knowsRepeats: 0, rushed: true },
  mail: { ...SILENT, connections: 4 },
  folder: SILENT,
}

const EXCHANGE_ONLINE = /^smtps?:\/\/(?:[^/]*@)?smtp\.(?:office365\.com|partner\.outlook\.cn)\b/i
const GOOGLE = /^smtps?:\/\/(?:[^/]*@)?smtp\.(?:gmail|googlemail)\.com\b/i
/** An account of Google Workspace has an address at its own domain. A bare name is one at gmail.com. */
const WORKSPACE_USER = /(?:@|%40)(?!(?:gmail|googlemail)\.com$)/i

function usualLimits(kind: SendingChannel, settings: ChannelSettings): ChannelLimits {
  const { provider, url } = settings
  if (kind === "mail" && EXCHANGE_ONLINE.test(url))
    return { ...USUAL.mail, connections: 3, perMinute: 30, perDay: 10_000 }
  if (kind === "mail" && GOOGLE.test(url))
    return { ...USUAL.mail, perDay: WORKSPACE_USER.test(signInUser(settings)) ? 2000 : 500 }
  // 钉钉 does not say for how long its robot remembers a msgUuid; its page advises the repeat after a time-out.
  if (kind === "robot" && provider === "dingtalk") return { ...USUAL.robot, knowsRepeats: 5 }
  return USUAL[kind]
}

/** The limits of a channel: the office's own where it has set one, else the usual. A robot's is the same for all, and can only be lowered. */
export function limitsOf(kind: SendingChannel, settings: ChannelSettings): ChannelLimits {
  const usual = usualLimits(kind, settings)
  const perMinute = settings.perMinute || usual.perMinute
  return {
    ...usual,
    perMinute: kind === "robot" ? Math.min(perMinute, usual.perMinute) : perMinute,
    perDay: settings.perDay || usual.perDay,
    perSecond: settings.perSecond || usual.perSecond,
    connections: settings.connections || usual.connections,
    perPerson: settings.perPersonDay
      ? [...usual.perPerson.filter(([, seconds]) => seconds < DAY), [settings.perPersonDay, DAY]]
      : usual.perPerson,
  }
}
