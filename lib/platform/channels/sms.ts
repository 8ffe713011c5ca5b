import { createHash, createHmac, randomUUID } from "node:crypto"
import { z } from "zod"
import type { ChannelSettings, DeliveryReport } from "@/lib/kernel/channels"
import { withSender } from "@/lib/kernel/listed"
import { isInChina, officeLocale } from "@/lib/kernel/office-profile"
import { ALIYUN } from "./answers/aliyun"
import { TENCENT } from "./answers/tencent"
import { verdictIn } from "./answers/verdict"
import { type VendorClient, vendorClient } from "./http"
import type { Mail, MailTransport } from "./sender"
import { messageMark, NotSent, refusedByVendor, transportOf } from "./sender"
import { filledTemplate } from "./sms-template"

/** `longest`: the characters that a variable of an approved template may have. */
type Send = (
  client: VendorClient,
  settings: ChannelSettings,
  mail: Mail,
  longest: number,
) => Promise<string | undefined>

const word = z.string().optional()
const hmac = (key: string | Buffer, text: string): Buffer => createHmac("sha256", key).update(text).digest()
const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex")
/** Characters in a variable. 阿里云 allows the first; 腾讯云's texts name the others, and no limit, depending on the account. */
const VALUE_LENGTHS = [35, 12, 6] as const

/** The office's own gateway (docs/operating/channels.md). */
const gateway: Send = async (client, { url, secret, sign, template }, mail) => {
  const body = JSON.stringify({
    id: messageMark(mail),
    phone: mail.to,
    // Chinese carriers require the signature in full-width brackets.
    text: withSender(sign, mail.text, isInChina() ? "zh-CN" : officeLocale()),
    template,
    values: mail.values,
  })
  const timestamp = String(Math.floor(Date.now() / 1000))
  const headers = { "X-Timestamp": timestamp, "X-Signature": hmac(secret, `${timestamp}\n${body}`).toString("hex") }
  const reply = await client.ask(z.object({ ok: z.boolean(), id: word, reason: word }), url, {
    body,
    headers,
    sends: true,
  })
  if (!reply.ok)
    throw new NotSent({ concerns: "message" }, reply.reason ?? "refused", { isFinal: true, ofRecipient: "stated" })
  return reply.id ?? messageMark(mail)
}

const percent = (text: string): string =>
  encodeURIComponent(text).replace(/[!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`)

/** The query of a request to 阿里云 with its signature (RPC style, version 1.0). */
export function aliyunQuery(parameters: Readonly<Record<string, string>>, secret: string): string {
  const query = Object.keys(parameters)
    .sort()
    .map((name) => `${percent(name)}=${percent(parameters[name] ?? "")}`)
    .join("&")
  return `${query}&Signature=${percent(
    createHmac("sha1", `${secret}&`)
      .update(`GET&%2F&${percent(query)}`)
      .digest("base64"),
  )}`
}

const aliyun: Send = async (client, settings, mail, longest) => {
  const template = filledTemplate(settings, mail, longest)
  const query = aliyunQuery(
    {
      Action: "SendSms",
      Version: "2017-05-25",
      Format: "JSON",
      RegionId: "cn-hangzhou",
      AccessKeyId: settings.account,
      SignatureMethod: "HMAC-SHA1",
      SignatureVersion: "1.0",
      SignatureNonce: randomUUID(),
      Timestamp: `${new Date().toISOString().slice(0, 19)}Z`,
      PhoneNumbers: mail.to.replace("+", ""),
      SignName: settings.sign,
      TemplateCode: template.id,
      TemplateParam: JSON.stringify(Object.fromEntries(template.values)),
    },
    settings.secret,
  )
  const { Code, BizId } = await client.ask(
    z.object({ Code: z.string(), BizId: word }),
    `${settings.url || "https://dysmsapi.aliyuncs.com/"}?${query}`,
    { sends: true },
  )
  if (Code === "OK") return BizId
  throw refusedByVendor(verdictIn(ALIYUN, Code), Code)
}

/** The Authorization header of a request to 腾讯云 (TC3-HMAC-SHA256). `seconds` since the epoch. */
export function tencentAuthorization(
  { account, secret }: Pick<ChannelSettings, "account" | "secret">,
  host: string,
  body: string,
  seconds: number,
): string {
  const scope = [new Date(seconds * 1000).toISOString().slice(0, 10), "sms", "tc3_request"]
  const request = `POST\n/\n\ncontent-type:application/json; charset=utf-8\nhost:${host}\n\ncontent-type;host\n${sha256(body)}`
  const key = scope.reduce<string | Buffer>(hmac, `TC3${secret}`)
  const signature = hmac(key, `TC3-HMAC-SHA256\n${seconds}\n${scope.join("/")}\n${sha256(request)}`).toString("hex")
  return `TC3-HMAC-SHA256 Credential=${account}/${scope.join("/")}, SignedHeaders=content-type;host, Signature=${signature}`
}

const status = z.object({ Code: z.string(), SerialNo: word })
const tencentAnswer = z.object({
  Response: z.object({ Error: status.optional(), SendStatusSet: z.array(status).optional() }),
})

const tencent: Send = async (client, settings, mail, longest) => {
  const template = filledTemplate(settings, mail, longest)
  const url = settings.url || "https://sms.tencentcloudapi.com/"
  const seconds = Math.floor(Date.now() / 1000)
  const body = JSON.stringify({
    PhoneNumberSet: [mail.to.startsWith("+") ? mail.to : `+86${mail.to}`],
    SmsSdkAppId: settings.agent,
    SignName: settings.sign,
    TemplateId: template.id,
    TemplateParamSet: template.values.map(([, value]) => value),
  })
  const headers = {
    Authorization: tencentAuthorization(settings, new URL(url).host, body, seconds),
    "X-TC-Action": "SendSms",
    "X-TC-Version": "2021-01-11",
    "X-TC-Region": "ap-guangzhou",
    "X-TC-Timestamp": String(seconds),
  }
  const { Response: reply } = await client.ask(tencentAnswer, url, { body, headers, sends: true })
  const { Code = "", SerialNo } = reply.Error ?? reply.SendStatusSet?.[0] ?? {}
  if (Code === "Ok") return SerialNo
  throw refusedByVendor(verdictIn(TENCENT, Code), Code)
}

/** Unless the office has set the length of a variable, a refusal of it is answered with the next shorter one, which is then kept. */
export function smsTransport(settings: ChannelSettings): MailTransport {
  const client = vendorClient(settings)
  const byProvider = settings.provider === "aliyun" ? aliyun : settings.provider === "tencent" ? tencent : gateway
  let longest: number = settings.valueLength || VALUE_LENGTHS[0]
  const send = async (mail: Mail): Promise<string | undefined> => {
    try {
      return await byProvider(client, settings, mail, longest)
    } catch (error) {
      const shorter = settings.valueLength === 0 && VALUE_LENGTHS.find((length) => length < longest)
      if (!(shorter && error instanceof NotSent && error.verdict?.cause === "value_length")) throw error
      longest = shorter
      return send(mail)
    }
  }
  return transportOf(send, client.close)
}

const id = z.string().min(1).max(200)

/** What a gateway, a mail service, 阿里云 or 腾讯云 posts about messages. */
export const postedReports = z
  .array(
    z.union([
      z
        .object({ id, state: z.enum(["delivered", "read", "failed"]), reason: word })
        .transform(({ id: providerId, ...rest }): DeliveryReport => ({ providerId, ...rest })),
      z.object({ biz_id: id, success: z.boolean(), err_code: word }).transform(
        (report): DeliveryReport => ({
          providerId: report.biz_id,
          state: report.success ? "delivered" : "failed",
          reason: report.err_code,
        }),
      ),
      z.object({ sid: id, report_status: z.string(), errmsg: word }).transform(
        (report): DeliveryReport => ({
          providerId: report.sid,
          state: report.report_status === "SUCCESS" ? "delivered" : "failed",
          reason: report.errmsg,
        }),
      ),
    ]),
  )
  .max(1000)
