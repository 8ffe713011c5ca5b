import { createHmac } from "node:crypto"
import { type ChannelSettings, USUAL_KEYWORD } from "@/lib/kernel/channels"
import { withSender } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { DINGTALK_ROBOT } from "./answers/dingtalk"
import { FEISHU_ROBOT } from "./answers/feishu"
import { verdictIn } from "./answers/verdict"
import { WECOM_ROBOT } from "./answers/wecom"
import { vendorClient } from "./http"
import { messengerAnswer } from "./messenger-answer"
import type { MailTransport } from "./sender"
import { messageMark, refusedByVendor, transportOf } from "./sender"

/** Posts to the robot of a group. `secret` is its address, followed by the key where it asks for a signature. */
export function robotTransport(settings: ChannelSettings): MailTransport {
  const { provider, secret, keyword } = settings
  const answers = provider === "dingtalk" ? DINGTALK_ROBOT : provider === "feishu" ? FEISHU_ROBOT : WECOM_ROBOT
  const client = vendorClient(settings)
  return transportOf(async (mail) => {
    const [address = "", key] = secret.split(/\s+/)
    const url = new URL(address)
    const text = withSender(keyword || USUAL_KEYWORD, mail.text, officeLocale())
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
        : { msgtype: "text", text: { content: text }, ...(provider === "dingtalk" && { msgUuid: messageMark(mail) }) }
    const { outcome, said } = await client.ask(messengerAnswer, url.href, { body, sends: true })
    if (outcome !== 0) throw refusedByVendor(verdictIn(answers, outcome), said)
    return undefined
  }, client.close)
}
