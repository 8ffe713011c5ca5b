import { setTimeout as pause } from "node:timers/promises"
import { limitsOf } from "@/lib/kernel/channel-limits"
import type { ChannelSettings, DeliveryReport } from "@/lib/kernel/channels"
import { DINGTALK } from "./answers/dingtalk"
import { FEISHU } from "./answers/feishu"
import type { AnswerTable, Verdict } from "./answers/verdict"
import { channelWaits, NO_MEMBER, verdictIn } from "./answers/verdict"
import { WECOM, WECOM_LOOKUPS_CLOSED } from "./answers/wecom"
import { vendorClient } from "./http"
import { LOOKUPS_STOPPED, memberBook } from "./members"
import { type MessengerAnswer, messengerAnswer } from "./messenger-answer"
import type { Mail, MailTransport } from "./sender"
import { messageMark, NotSent, refusedByVendor, transportOf } from "./sender"

// 企业微信, 钉钉 and 飞书. Each gives a token, finds a member by mobile number, and takes a text.

/** Throws NotSent for an answer other than success. `first`: what codes mean for this call alone. */
type Call = (path: string, body: object, how?: { sends?: boolean; first?: AnswerTable }) => Promise<MessengerAnswer>

type Vendor = {
  readonly url: string
  readonly bearer?: boolean
  readonly answers: AnswerTable
  /** Minutes for which no token is asked for after one was refused. */
  readonly afterRefusal: number
  readonly token: (settings: ChannelSettings) => [path: string, body?: object]
  readonly find: (call: Call, mobile: string) => Promise<string | undefined>
  readonly send: (call: Call, user: string, mail: Mail, settings: ChannelSettings) => Promise<string | undefined>
}

const marked = (mail: Mail) => ({
  msgtype: "text",
  text: { content: `${mail.text}\n#${messageMark(mail).slice(0, 6)}` },
})

const VENDORS: Readonly<Record<"wecom" | "dingtalk" | "feishu", Vendor>> = {
  wecom: {
    url: "https://qyapi.weixin.qq.com",
    answers: WECOM,
    // Several requests with a wrong secret bar the IP address for an hour, for every program behind it.
    afterRefusal: 60,
    token: ({ account, secret }) => [
      `/cgi-bin/gettoken?${new URLSearchParams({ corpid: account, corpsecret: secret })}`,
    ],
    find: async (call, mobile) =>
      (await call("/cgi-bin/user/getuserid", { mobile }, { first: [[LOOKUPS_STOPPED, WECOM_LOOKUPS_CLOSED]] })).userid,
    async send(call, touser, mail, settings) {
      const sent = await call(
        "/cgi-bin/message/send",
        {
          ...marked(mail),
          touser,
          agentid: Number(settings.agent),
          enable_duplicate_check: 1,
          duplicate_check_interval: limitsOf("wecom", settings).knowsRepeats * 60,
        },
        { sends: true },
      )
      if (sent.invaliduser || sent.unlicenseduser) throw new NotSent(NO_MEMBER)
      return sent.msgid
    },
  },
  dingtalk: {
    url: "https://oapi.dingtalk.com",
    answers: DINGTALK,
    afterRefusal: 10,
    token: ({ account, secret }) => [`/gettoken?${new URLSearchParams({ appkey: account, appsecret: secret })}`],
    async find(call, mobile) {
      const { result } = await call("/topapi/v2/user/getbymobile", { mobile, support_exclusive_account_search: true })
      return result?.userid || result?.exclusive_account_userid_list?.[0]
    },
    send: async (call, user, mail, { agent }) =>
      (
        await call(
          "/topapi/message/corpconversation/asyncsend_v2",
          { agent_id: Number(agent), userid_list: user, msg: marked(mail) },
          { sends: true },
        )
      ).task_id,
  },
  feishu: {
    url: "https://open.feishu.cn",
    bearer: true,
    answers: FEISHU,
    afterRefusal: 10,
    token: ({ account, secret }) => [
      "/open-apis/auth/v3/tenant_access_token/internal",
      { app_id: account, app_secret: secret },
    ],
    find: async (call, mobile) =>
      (await call("/open-apis/contact/v3/users/batch_get_id", { mobiles: [mobile] })).data?.user_list?.[0]?.user_id,
    send: async (call, user, mail) =>
      (
        await call(
          "/open-apis/im/v1/messages?receive_id_type=open_id",
          { receive_id: user, msg_type: "text", content: JSON.stringify({ text: mail.text }), uuid: messageMark(mail) },
          { sends: true },
        )
      ).data?.message_id,
  },
}

/** 钉钉: the same words have reached this person today. */
const SENT_BEFORE = "143106"

async function dingtalkReport(call: Call, agent: number, providerId: string): Promise<DeliveryReport | null> {
  const { send_result: result } = await call("/topapi/message/corpconversation/getsendresult", {
    agent_id: agent,
    task_id: Number(providerId),
  })
  if (!result) return null
  const forbidden = result.forbidden_list[0]?.code
  if (result.read_user_id_list.length > 0) return { providerId, state: "read" }
  if (result.unread_user_id_list.length > 0 || forbidden === SENT_BEFORE) return { providerId, state: "delivered" }
  return forbidden || result.invalid_user_id_list[0] || result.failed_user_id_list[0]
    ? { providerId, state: "failed", reason: forbidden ?? "no_member" }
    : null
}

/** The share of a limit that is used: calls that leave evenly do not arrive so. */
const HEADROOM = 0.75

/** Returns what waits for the next turn of an interface. */
function turnsOf(perSecond: number): (path: string) => Promise<void> {
  const next = new Map<string, number>()
  return async (path) => {
    const now = performance.now()
    const turn = Math.max(now, next.get(path) ?? 0)
    next.set(path, turn + 1000 / (perSecond * HEADROOM))
    if (turn > now) await pause(turn - now)
  }
}

/** Whatever keeps a token from being given concerns the channel. Only a busy vendor is soon asked again. */
function tokenRefused({ answers, afterRefusal }: Vendor, outcome: number): Verdict {
  const known = verdictIn(answers, outcome)
  if (known?.concerns !== "channel") return channelWaits(afterRefusal, "credentials")
  return known.cause ? channelWaits(afterRefusal, known.cause) : known
}

/** Sends as an application of the office. A token is kept until it is refused; messages under way together share one request for it. */
export function appTransport(kind: keyof typeof VENDORS, settings: ChannelSettings, now: () => Date): MailTransport {
  const vendor = VENDORS[kind]
  const url = settings.url.replace(/\/$/, "") || vendor.url
  const client = vendorClient(settings)
  const turn = turnsOf(limitsOf(kind, settings).perSecond)
  let current: Promise<string> | undefined
  /** A refusal stands for a second, until the channel is paused: messages that were taken before must not ask again. */
  let refused: { error: NotSent; until: number } | undefined

  async function newToken(): Promise<string> {
    if (refused && now().getTime() < refused.until) throw refused.error
    const [where, body] = vendor.token(settings)
    const given = await client.ask(messengerAnswer, url + where, { body })
    const token = given.access_token || given.tenant_access_token
    if (token) return token
    const error = new NotSent(tokenRefused(vendor, given.outcome), given.said)
    refused = { error, until: now().getTime() + 1000 }
    throw error
  }

  const call: Call = async (path, body, { sends, first = [] } = {}) => {
    for (let again = false; ; again = true) {
      current ??= newToken()
      const used = current
      const drop = (): void => {
        if (current === used) current = undefined
      }
      used.catch(drop)
      const token = await used
      await turn(path)
      const reply = await (vendor.bearer
        ? client.ask(messengerAnswer, url + path, { body, sends, headers: { Authorization: `Bearer ${token}` } })
        : client.ask(messengerAnswer, `${url}${path}?access_token=${encodeURIComponent(token)}`, { body, sends }))
      if (reply.outcome === 0) return reply
      const verdict = verdictIn([...first, ...vendor.answers], reply.outcome)
      if (verdict?.concerns === "token") drop()
      if (verdict?.concerns !== "token" || again) throw refusedByVendor(verdict, reply.said)
    }
  }

  const isStranger = (error: unknown): boolean => error instanceof NotSent && error.verdict === NO_MEMBER
  const book = memberBook(kind, settings, now, (mobile) =>
    vendor.find(call, mobile).then(
      (member) => member ?? "",
      (error: unknown) => (isStranger(error) ? "" : Promise.reject(error)),
    ),
  )
  const transport = transportOf(async (mail) => {
    const member = await book.memberOf(mail.to, mail.isTest ?? false)
    return vendor.send(call, member, mail, settings).catch(async (error: unknown) => {
      if (isStranger(error)) await book.forget(mail.to)
      throw error
    })
  }, client.close)
  return kind === "dingtalk" && !settings.noReports
    ? { ...transport, ask: (id) => dingtalkReport(call, Number(settings.agent), id).catch(() => null) }
    : transport
}
