import { createHmac } from "node:crypto"
import { z } from "zod"
import type { ChannelSettings, DeliveryReport } from "@/lib/kernel/channels"
import { CHANNEL_LIMITS } from "@/lib/kernel/channels"
import { Recent } from "@/lib/kernel/recent"
import { clock } from "../clock"
import type { Mail, MailTransport } from "./sender"
import { askVendor, messageMark, NotSent, transportOf } from "./sender"

// 企业微信, 钉钉 and 飞书. Each gives a token, finds a member by mobile number, and takes a text.

const word = z.coerce.string().optional()
const list = z.array(z.string()).default([])
const answer = z
  .object({
    errcode: z.number().optional(),
    code: z.number().optional(),
    sub_code: word,
    errmsg: word,
    msg: word,
    access_token: word,
    tenant_access_token: word,
    userid: word,
    msgid: word,
    invaliduser: word,
    unlicenseduser: word,
    task_id: word,
    result: z.object({ userid: word }).optional(),
    data: z.object({ message_id: word, user_list: z.array(z.object({ user_id: word })).optional() }).optional(),
    send_result: z
      .object({
        read_user_id_list: list,
        unread_user_id_list: list,
        invalid_user_id_list: list,
        failed_user_id_list: list,
        forbidden_list: z.array(z.object({ code: word })).default([]),
      })
      .optional(),
  })
  .refine(({ errcode, code }) => (errcode ?? code) !== undefined)
type Answer = z.output<typeof answer>
type Call = (path: string, body: object, sends?: boolean) => Promise<Answer>

type Vendor = {
  readonly url: string
  readonly bearer?: boolean
  /** Codes: the token is no longer good; nothing can be sent at the moment; this person cannot be reached. */
  readonly expired: readonly number[]
  readonly busy: readonly number[]
  readonly nobody: readonly number[]
  readonly token: (settings: ChannelSettings) => [path: string, body?: object]
  readonly find: (call: Call, mobile: string) => Promise<string | undefined>
  readonly send: (call: Call, user: string, mail: Mail, agent: number) => Promise<string | undefined>
}

const marked = (mail: Mail) => ({
  msgtype: "text",
  text: { content: `${mail.text}\n#${messageMark(mail).slice(0, 6)}` },
})

const VENDORS: Readonly<Record<"wecom" | "dingtalk" | "feishu", Vendor>> = {
  wecom: {
    url: "https://qyapi.weixin.qq.com",
    expired: [40014, 42001],
    busy: [-1, 45009, 45033, 40056, 48002, 60020],
    nobody: [46004, 60103, 60111, 81013],
    token: ({ account, secret }) => [
      `/cgi-bin/gettoken?${new URLSearchParams({ corpid: account, corpsecret: secret })}`,
    ],
    find: async (call, mobile) => (await call("/cgi-bin/user/getuserid", { mobile })).userid,
    async send(call, touser, mail, agentid) {
      const sent = await call(
        "/cgi-bin/message/send",
        {
          ...marked(mail),
          touser,
          agentid,
          enable_duplicate_check: 1,
          duplicate_check_interval: CHANNEL_LIMITS.wecom.knowsRepeats * 60,
        },
        true,
      )
      if (sent.invaliduser || sent.unlicenseduser) throw new NotSent("never", "no_member")
      return sent.msgid
    },
  },
  dingtalk: {
    url: "https://oapi.dingtalk.com",
    expired: [40014, 42001],
    busy: [-1, 90002, 90018, 143103, 143104, 60011, 60020],
    nobody: [60121, 40104, 33012],
    token: ({ account, secret }) => [`/gettoken?${new URLSearchParams({ appkey: account, appsecret: secret })}`],
    find: async (call, mobile) => (await call("/topapi/v2/user/getbymobile", { mobile })).result?.userid,
    send: async (call, user, mail, agent) =>
      (
        await call(
          "/topapi/message/corpconversation/asyncsend_v2",
          { agent_id: agent, userid_list: user, msg: marked(mail) },
          true,
        )
      ).task_id,
  },
  feishu: {
    url: "https://open.feishu.cn",
    bearer: true,
    expired: [99991661, 99991663],
    busy: [99991400, 230020, 99991672, 230006],
    nobody: [230013, 230029, 230053],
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
          true,
        )
      ).data?.message_id,
  },
}

const codeIn = ({ sub_code, errcode, code }: Answer): number => Number(sub_code ?? errcode ?? code)
const wordsIn = (reply: Answer): string => `${codeIn(reply)} ${reply.errmsg ?? reply.msg ?? ""}`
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

/** Sends as an application of the office. A token is kept until it is refused. Each number is looked up once a day. */
export function appTransport(kind: keyof typeof VENDORS, settings: ChannelSettings): MailTransport {
  const vendor = VENDORS[kind]
  const url = settings.url.replace(/\/$/, "") || vendor.url
  const members = new Recent<string>(20_000)
  let token = ""
  const call: Call = async (path, body, sends) => {
    const fresh = token === ""
    if (fresh) {
      const [where, ask] = vendor.token(settings)
      const given = await askVendor(answer, url + where, { body: ask })
      token = given.access_token ?? given.tenant_access_token ?? ""
      if (token === "") throw new NotSent("server", wordsIn(given))
    }
    const reply = await (vendor.bearer
      ? askVendor(answer, url + path, { body, sends, headers: { Authorization: `Bearer ${token}` } })
      : askVendor(answer, `${url}${path}?access_token=${encodeURIComponent(token)}`, { body, sends }))
    const code = codeIn(reply)
    if (code === 0 || (!sends && vendor.nobody.includes(code))) return reply
    if (vendor.nobody.includes(code)) throw new NotSent("never", "no_member")
    if (!vendor.expired.includes(code))
      throw new NotSent(vendor.busy.includes(code) ? "server" : "later", wordsIn(reply))
    token = ""
    if (fresh) throw new NotSent("server", wordsIn(reply))
    return call(path, body, sends)
  }
  const agent = Number(settings.agent)
  const transport = transportOf(async (mail) => {
    const key = `${mail.to} ${clock.now().toDateString()}`
    const user = members.get(key) ?? members.set(key, (await vendor.find(call, mail.to)) ?? "")
    if (user === "") throw new NotSent("never", "no_member")
    return vendor.send(call, user, mail, agent)
  })
  return kind === "dingtalk"
    ? { ...transport, ask: (id) => dingtalkReport(call, agent, id).catch(() => null) }
    : transport
}

const ROBOT_TOO_FAST = [45009, 130101, 410100, 9499, 11232]

/** Posts to the robot of a group. `secret` is its address, followed by the key where it asks for a signature. */
export const robotTransport = ({ provider, secret }: ChannelSettings): MailTransport =>
  transportOf(async ({ text }) => {
    const [address = "", key] = secret.split(/\s+/)
    const url = new URL(address)
    const timestamp = String(provider === "feishu" ? Math.floor(Date.now() / 1000) : Date.now())
    const signed = `${timestamp}\n${key}`
    if (key && provider === "dingtalk")
      url.search += `&${new URLSearchParams({ timestamp, sign: createHmac("sha256", key).update(signed).digest("base64") })}`
    const body =
      provider === "feishu"
        ? {
            msg_type: "text",
            content: { text },
            ...(key && { timestamp, sign: createHmac("sha256", signed).digest("base64") }),
          }
        : { msgtype: "text", text: { content: text } }
    const reply = await askVendor(answer, url.href, { body, sends: true })
    if (codeIn(reply) !== 0)
      throw new NotSent(ROBOT_TOO_FAST.includes(codeIn(reply)) ? "server" : "never", wordsIn(reply))
    return undefined
  })
