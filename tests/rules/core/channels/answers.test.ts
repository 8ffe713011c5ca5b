import { expect, onTestFinished, test, vi } from "vitest"
import { failureWords, faultySetting } from "@/lib/core/channels/rules"
import { limitsOf } from "@/lib/kernel/channel-limits"
import { channelSettings } from "@/lib/kernel/channels"
import { smtpVerdict } from "@/lib/platform/channels/answers/smtp"
import { proxyFor } from "@/lib/platform/channels/network"
import { filledTemplate } from "@/lib/platform/channels/sms-template"
import { wordsFor } from "@/lib/platform/messages"

test.each([
  ["550 Connection frequency limited", "channel"],
  ["550 Ip frequency limited", "channel"],
  ["554 MI:STC 163 smtp12", "channel"],
  ["451 MI:SFQ", "channel"],
  ["550 5.4.5 Daily user sending limit exceeded.", "channel"],
  ["554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException", "channel"],
  ["450 4.7.1 Error: too much mail from 10.0.0.8", "channel"],
  ["452 Too many recipients received this hour", "channel"],
  ["550 5.7.1 Unable to relay", "channel"],
  ["553 5.7.1 Sender address rejected: not owned by user", "channel"],
  ["554 5.7.1 Recipient address rejected: Relay access denied", "channel"],
  ["550 5.7.57 Client not authenticated to send mail", "channel"],
  ["421 4.4.2 Closing", "channel"],
  ["550 5.1.1 Recipient address rejected: User unknown in relay recipient table", "person"],
  ["550 Mailbox not found", "person"],
  ["550 User suspended", "person"],
  ["552 5.2.2 Mailbox quota exceeded", "person"],
  ["552 Requested mail action aborted: user is over quota", "person"],
  ["450 4.2.1 The user is receiving mail at a rate that prevents delivery: rate limit", "person"],
  ["450 Greylisted, try again", "person"],
  ["554 DT:SPM", "message"],
  ["552 5.3.4 Message too big", "message"],
  ["550 Nein", undefined],
])("a mail server's “%s” concerns the %s", (reply, concerns) => {
  expect(smtpVerdict(reply)?.concerns).toBe(concerns)
})

test("Exchange Online gets three connections and 30 mails a minute, unless the office says otherwise", () => {
  const limits = (more: object) =>
    limitsOf("mail", channelSettings.parse({ url: "smtp://smtp.office365.com:587", ...more }))
  expect([limits({}), limits({ connections: 1, perMinute: 60 })]).toMatchObject([
    { connections: 3, perMinute: 30 },
    { connections: 1, perMinute: 60 },
  ])
})

test("the proxy of the environment serves the providers' public hosts, and not a gateway inside the network", () => {
  onTestFinished(() => void vi.unstubAllEnvs())
  for (const name of ["npm_config_https_proxy", "npm_config_no_proxy", "https_proxy", "no_proxy"]) vi.stubEnv(name, "")
  vi.stubEnv("HTTPS_PROXY", "http://proxy.example:3128")
  vi.stubEnv("NO_PROXY", ".feishu.cn")
  const through = (url: string, proxy = "") => proxyFor(channelSettings.parse({ proxy }), url)
  expect([
    through("https://oapi.dingtalk.com/gettoken"),
    through("https://open.feishu.cn/"),
    through("https://sms.office.example/"),
    through("https://oapi.dingtalk.com/gettoken", "http://own.example"),
  ]).toEqual(["http://proxy.example:3128", "", "", "http://own.example"])
})

const SMS = { provider: "aliyun", account: "a", secret: "s", sign: "云溪", template: "GENERAL", variables: "name" }
const withPlan = channelSettings.parse({
  ...SMS,
  templates: { plan: { template: "PLAN", variables: "date，time, place" } },
})

test.each([
  ["plan", { date: "12月31日", time: "08:30", place: "会议中心\n大礼堂" }, "PLAN 12月31日 08:30 会议中…"],
  ["plan", {}, "GENERAL 王伟"],
  ["change", {}, "GENERAL 王伟"],
])("an SMS of the kind %s with %j is %s", (kind, more, sent) => {
  const mail = { to: "", subject: "", text: "", messageId: "", kind, values: { name: "王伟", ...more } }
  const { id, values } = filledTemplate(withPlan, mail, 4)
  expect([id, ...values.map(([, value]) => value)].join(" ")).toBe(sent)
})

test("only the template of a first schedule may have a time", () => {
  const forChange = channelSettings.parse({ ...SMS, templates: { change: { template: "C", variables: "time" } } })
  expect([faultySetting("sms", withPlan), faultySetting("sms", forChange)]).toEqual([undefined, "variables"])
})

test("a reason is our cause in words, with the provider's as they came", () => {
  const words = (reason: string) => failureWords(reason, wordsFor("zh-CN", "channels"))
  expect(["quota: 90020 超过限制", "stopped", "quota exceeded"].map(words)).toEqual([
    "服务商的发送额度或余额已用完（90020 超过限制）",
    "已人工停止",
    "quota exceeded",
  ])
})
