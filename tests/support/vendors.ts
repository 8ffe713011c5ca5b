import { createHmac } from "node:crypto"
import { once } from "node:events"
import { createServer, type IncomingHttpHeaders } from "node:http"
import type { AddressInfo } from "node:net"
import { text as readText } from "node:stream/consumers"
import { aliyunQuery, tencentAuthorization } from "@/lib/platform/channels/sms"

/** `lost`: the message is taken, and the connection breaks before the answer. */
export type VendorFault = "down" | "quota" | "lost"
export const VENDOR_NAMES = ["wecom", "dingtalk", "feishu", "gateway", "aliyun", "tencent", "robot"] as const
export type VendorName = (typeof VENDOR_NAMES)[number]
export const VENDOR_SECRET = "vendor-secret-4711"

type Asked = {
  url: URL
  query: Record<string, string>
  headers: IncomingHttpHeaders
  raw: string
  body: ReturnType<typeof JSON.parse>
}
/** One vendor's way to take a message. `repeat`: by what it knows one that it has already. */
type Protocol = {
  vendor: VendorName
  read: (asked: Asked) => { to: string; text: string; repeat?: string }
  signed?: (asked: Asked) => boolean
  taken: (id: string) => object
  quota: object | number
  stranger?: object
  forged?: object | number
}

const mac = (text: string) => createHmac("sha256", VENDOR_SECRET).update(text)
const PROTOCOLS: Record<string, Protocol> = {
  "/cgi-bin/message/send": {
    vendor: "wecom",
    read: ({ body }) => ({
      to: body.touser.slice(1),
      text: body.text.content,
      repeat: body.enable_duplicate_check && JSON.stringify(body),
    }),
    taken: (msgid) => ({ errcode: 0, errmsg: "ok", invaliduser: "", msgid }),
    quota: { errcode: 45009, errmsg: "api freq out of limit" },
  },
  "/topapi/message/corpconversation/asyncsend_v2": {
    vendor: "dingtalk",
    read: ({ body, raw }) => ({ to: body.userid_list.slice(1), text: body.msg.text.content, repeat: raw }),
    taken: (id) => ({ errcode: 0, task_id: Number(id) }),
    quota: { errcode: 88, sub_code: "90018" },
  },
  "/open-apis/im/v1/messages": {
    vendor: "feishu",
    read: ({ body }) => ({ to: body.receive_id.slice(1), text: JSON.parse(body.content).text, repeat: body.uuid }),
    taken: (id) => ({ code: 0, data: { message_id: id } }),
    quota: { code: 230020, msg: "frequency limit" },
  },
  "/gateway": {
    vendor: "gateway",
    read: ({ body }) => ({ to: body.phone, text: body.text }),
    signed: ({ headers, raw }) => headers["x-signature"] === mac(`${headers["x-timestamp"]}\n${raw}`).digest("hex"),
    taken: (id) => ({ ok: true, id }),
    quota: 429,
    forged: 401,
    stranger: { ok: false, reason: "no such number" },
  },
  "/aliyun": {
    vendor: "aliyun",
    read: ({ query }) => ({ to: query.PhoneNumbers ?? "", text: query.TemplateParam ?? "" }),
    signed: ({ url, query: { Signature: _, ...rest } }) => url.search === `?${aliyunQuery(rest, VENDOR_SECRET)}`,
    taken: (BizId) => ({ Code: "OK", BizId }),
    quota: { Code: "isv.DAY_LIMIT_CONTROL" },
    forged: { Code: "SignatureDoesNotMatch" },
    stranger: { Code: "isv.MOBILE_NUMBER_ILLEGAL" },
  },
  "/tencent": {
    vendor: "tencent",
    read: ({ body }) => ({ to: body.PhoneNumberSet[0].slice(3), text: body.TemplateParamSet.join() }),
    signed: ({ headers, raw }) =>
      headers.authorization ===
      tencentAuthorization(
        { account: "office", secret: VENDOR_SECRET },
        headers.host ?? "",
        raw,
        Number(headers["x-tc-timestamp"]),
      ),
    taken: (SerialNo) => ({ Response: { SendStatusSet: [{ Code: "Ok", SerialNo }] } }),
    quota: { Response: { Error: { Code: "RequestLimitExceeded" } } },
    forged: { Response: { Error: { Code: "AuthFailure.SignatureFailure" } } },
    stranger: { Response: { SendStatusSet: [{ Code: "InvalidParameterValue.IncorrectPhoneNumber" }] } },
  },
  "/robot": {
    vendor: "robot",
    read: ({ body }) => ({ to: "", text: body.text.content }),
    signed: ({ query }) => query.sign === mac(`${query.timestamp}\n${VENDOR_SECRET}`).digest("base64"),
    taken: () => ({ errcode: 0 }),
    quota: { errcode: 410100 },
    forged: { errcode: 310000, errmsg: "sign not match" },
  },
}

/** What the three messengers answer besides taking messages. A member's id is "u" and their number. */
function appAnswer(
  { url: { pathname: path }, query, headers, body }: Asked,
  token: string,
  strangers: ReadonlySet<string>,
) {
  const feishu = path.startsWith("/open-apis")
  if (/gettoken|tenant_access_token/.test(path)) {
    if ((query.corpsecret ?? query.appsecret ?? body.app_secret) !== VENDOR_SECRET)
      return feishu ? { code: 10014 } : { errcode: 40001 }
    return feishu ? { code: 0, tenant_access_token: token } : { errcode: 0, access_token: token }
  }
  if (feishu ? headers.authorization !== `Bearer ${token}` : query.access_token !== token)
    return feishu
      ? { code: 99991663 }
      : path.startsWith("/topapi")
        ? { errcode: 88, sub_code: "40014" }
        : { errcode: 42001 }
  const mobile = body.mobile ?? body.mobiles?.[0]
  const userid = strangers.has(mobile) ? undefined : `u${mobile}`
  return {
    "/cgi-bin/user/getuserid": userid ? { errcode: 0, userid } : { errcode: 46004 },
    "/topapi/v2/user/getbymobile": userid ? { errcode: 0, result: { userid } } : { errcode: 60121 },
    "/open-apis/contact/v3/users/batch_get_id": { code: 0, data: { user_list: [{ mobile, user_id: userid }] } },
    "/topapi/message/corpconversation/getsendresult": { errcode: 0, send_result: { read_user_id_list: ["u"] } },
  }[path]
}

/** One local server that speaks all vendors' protocols. Change `token`, `faults` and `strangers` to make it fail. */
export async function startVendors() {
  const received: { vendor: VendorName; id: string; to: string; text: string; repeat?: string }[] = []
  const state = {
    received,
    token: "first",
    faults: new Map<VendorName, VendorFault>(),
    strangers: new Set<string>(),
    wrongNumbers: new Set<string>(),
  }
  function answer(asked: Asked): object | number | undefined {
    const protocol = PROTOCOLS[asked.url.pathname]
    const early = !protocol?.signed && appAnswer(asked, state.token, state.strangers)
    if (early || !protocol) return early || 404
    const { vendor } = protocol
    const fault = state.faults.get(vendor)
    if (protocol.signed?.(asked) === false) return protocol.forged
    if (fault && fault !== "lost") return fault === "down" ? 503 : protocol.quota
    const message = { ...protocol.read(asked), vendor, id: String(received.length + 1) }
    if (state.wrongNumbers.has(message.to)) return protocol.stranger
    if (!message.repeat || received.every(({ repeat }) => repeat !== message.repeat)) received.push(message)
    return fault ? undefined : protocol.taken(message.id)
  }
  const server = createServer(async (request, response) => {
    const url = new URL(request.url ?? "", "http://vendor")
    const raw = await readText(request)
    const said = answer({
      url,
      raw,
      headers: request.headers,
      query: Object.fromEntries(url.searchParams),
      body: JSON.parse(raw || "{}"),
    })
    if (said === undefined) response.destroy()
    else if (typeof said === "number") response.writeHead(said).end()
    else response.end(JSON.stringify(said))
  }).listen(0, "127.0.0.1")
  await once(server, "listening")
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  /** What an administrator would enter. */
  const settingsOf = (vendor: VendorName, secret = VENDOR_SECRET) => {
    const shared = { on: true, account: "office", secret, agent: "1000002", url }
    if (vendor === "robot")
      return { on: true, kind: vendor, provider: "dingtalk", secret: `${url}/robot?access_token=t ${secret}` }
    return vendor === "gateway" || vendor === "aliyun" || vendor === "tencent"
      ? {
          ...shared,
          kind: "sms",
          provider: vendor,
          url: `${url}/${vendor}`,
          sign: "云溪人大",
          template: "T1",
          variables: "name, title",
          price: 0.05,
        }
      : { ...shared, kind: vendor }
  }
  return Object.assign(state, { url, settingsOf, stop: () => server.close().closeAllConnections() })
}
export type Vendors = Awaited<ReturnType<typeof startVendors>>
