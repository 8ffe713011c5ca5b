import PostalMime from "postal-mime"
import { beforeEach, expect, it, onTestFinished, vi } from "vitest"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { db } from "@/lib/platform/db"
import { smtpTransport } from "@/lib/platform/mail"
import { readOfficeMailbox } from "@/lib/session/invitations/store/receive"
import { startImapServer } from "@/tests/store/core/notices/mail/imap-server"
import { startMailServer } from "@/tests/store/core/notices/mail/mail-server"
import { freshDatabase } from "@/tests/support/database"
import { expectConsole } from "@/tests/support/quiet"
import { downFor, emptyChannels, firstPeople, queue, tally } from "./queue"
import { minute, pumpAt, switchOn } from "./sending"

freshDatabase()
beforeEach(async () => {
  await emptyChannels()
  expectConsole(/mail_server/)
})

async function mailServer(answers: Parameters<typeof startMailServer>[0] = {}, settings: object = {}) {
  const smtp = await startMailServer(answers)
  onTestFinished(smtp.stop)
  await switchOn({ kind: "mail", url: smtp.url, sign: "会务 <huiwu@yunxi.example>", ...settings })
  return smtp
}
const MAIL = { to: "a@example.cn", subject: "通知", text: "通知", messageId: "<1@example.cn>" }

it.each([
  ["answer", "550 Sender frequency limited", "quota"],
  ["recipient", "550 RP:TRC 163 smtp4", "quota"],
  ["answer", "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException", "quota"],
  ["recipient", "554 5.7.1 Relay access denied", "permission"],
  ["recipient", "530 5.7.0 Authentication required", "credentials"],
  ["answer", "432 4.3.2 Concurrent connections limit exceeded", "too_fast"],
  ["answer", "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException", "sender_full"],
  ["answer", "554 5.2.0 STOREDRV.Submission.Exception:OutboundSpamException", "sender_blocked"],
  ["recipient", "450 4.2.1 Peak SMTP relay limit exceeded for customer", "quota"],
  ["answer", "552 5.2.2 Mailbox full", "all_refused"],
  ["recipient", "550 Heute nichts mehr", "unknown_answer"],
])("after two mails the %s gets “%s”: the channel is down, and the rest leave later", async (step, reply, cause) => {
  let quota = 2
  const smtp = await mailServer({ [step]: () => (quota-- > 0 ? 250 : reply) }, { connections: 1 })
  await queue("mail", firstPeople(8))
  await pumpAt(minute(0))
  expect([await tally("mail"), await downFor("mail")]).toEqual([
    { sent: 2, waiting: 6 },
    expect.stringMatching(`^${cause}: `),
  ])
  quota = Infinity
  await pumpAt(minute(31))
  expect([smtp.received.length, await downFor("mail")]).toEqual([8, null])
})

it.each([
  ["signIn", "550 5.7.30 Basic authentication is not supported for Client Submission", "password_off"],
  ["signIn", "535 5.7.139 Authentication unsuccessful, basic authentication is disabled", "password_off"],
  ["signIn", "535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled", "smtp_auth_off"],
  ["signIn", "535 5.7.8 Username and Password not accepted", "password_refused"],
  ["signIn", "550 Nein", "password_refused"],
  ["from", "550 Nein", "permission"],
])("after the %s gets “%s” the server is left alone, until the settings are saved", async (step, reply, cause) => {
  let isFixed = false
  const settings = { account: "huiwu", secret: "open-sesame", allowPlain: true, connections: 1 }
  const smtp = await mailServer({ signIn: () => 250, [step]: () => (isFixed ? 250 : reply) }, settings)
  await queue("mail", firstPeople(3))
  for (const later of [0, 2, 8]) await pumpAt(minute(later))
  expect([smtp.asked(), await downFor("mail")]).toEqual([1, expect.stringMatching(`^${cause}: `)])
  isFixed = true
  await switchOn({ kind: "mail", url: smtp.url, sign: "huiwu@yunxi.example", ...settings })
  await pumpAt(minute(8.1))
  expect([await tally("mail"), await downFor("mail")]).toEqual([{ sent: 3 }, null])
})

it("a server that relays only to its own domains takes the mails behind those that it refuses", async () => {
  const relay = "550 5.7.54 SMTP; Unable to relay recipient in non-accepted domain"
  const smtp = await mailServer({ recipient: (to) => (/deputy[0-3]@/.test(to) ? relay : 250) })
  await queue("mail", firstPeople(7))
  await pumpAt(minute(0))
  expect(smtp.received).toHaveLength(3)
  await pumpAt(minute(1))
  expect([await tally("mail"), await downFor("mail")]).toEqual([{ sent: 3, failed: 4 }, null])
})

it("a server that hangs up over one recipient takes the mails behind", async () => {
  const smtp = await mailServer({ recipient: (to) => (to === "deputy0@example.cn" ? "hang up" : 250) })
  await queue("mail", firstPeople(3))
  await pumpAt(minute(0))
  expect([await tally("mail"), smtp.received.length]).toEqual([{ sent: 2, waiting: 1 }, 2])
})

it("a few unknown users in a row fail one by one", async () => {
  await mailServer({ recipient: () => "550 5.1.1 User unknown" })
  await queue("mail", firstPeople(5))
  await pumpAt(minute(0))
  expect([await tally("mail"), await downFor("mail")]).toEqual([{ failed: 5 }, null])
})

it("keeps the office's own quota of a day, and sends urgent mails beyond it another way", async () => {
  await mailServer({}, { perDay: 3 })
  await queue("mail", firstPeople(5))
  await pumpAt(minute(0))
  await queue("mail", [5], { urgentBy: "张三", fallback: ["folder"] })
  await pumpAt(minute(0.05))
  expect([await tally("mail"), await downFor("mail")]).toEqual([{ sent: 3, waiting: 2, failed: 1 }, "own_quota"])
  await pumpAt(minute(1441))
  expect(await tally("mail")).toEqual({ sent: 5, failed: 1 })
})

it("opens no more connections than are set, and names its own sender's domain in the Message-ID", async () => {
  const smtp = await mailServer({}, { connections: 2 })
  await queue("mail", firstPeople(45))
  await pumpAt(minute(0))
  expect([smtp.received.length, smtp.asked()]).toEqual([45, 2])
  expect(smtp.received[0]?.messageId).toMatch(/@yunxi\.example>$/)
})

it("a mail whose end is never answered is in doubt, and is repeated once", async () => {
  const smtp = await mailServer({ answer: () => "hang up" })
  await queue("mail", [0])
  for (const later of [0, 2, 10, 60]) await pumpAt(minute(later))
  expect(smtp.received).toHaveLength(2)
  expect(await db().outboxMessage.findMany()).toMatchObject([{ failedAt: minute(2), lastError: "unsure" }])
})

it.each([
  ["answer", { sent: true }],
  ["recipient", { sent: false, fault: "server" }],
])("a server that needs 40 seconds for the %s: %j", async (step, result) => {
  const slow = async (): Promise<number> => {
    vi.advanceTimersByTime(40_000)
    return 250
  }
  const smtp = await mailServer({ [step]: slow })
  const transport = smtpTransport(smtp.url)
  // The mail server greets after a short timer of its own.
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"], shouldAdvanceTime: true })
  const sent = await transport.send(MAIL).finally(() => vi.useRealTimers())
  transport.close()
  expect(sent).toMatchObject(result)
  expect(smtp.received).toHaveLength(Number(result.sent))
})

it("no other server takes a mail whose answer is still awaited", async () => {
  await queue("mail", [0])
  let now = minute(0)
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] })
  onTestFinished(() => void vi.useRealTimers())
  const send = async () => {
    now = minute(0.25)
    vi.advanceTimersByTime(15_000)
    await expect
      .poll(async () => (await db().outboxMessage.findFirst())?.lockedUntil, { timeout: 30_000 })
      .toEqual(minute(1.25))
    return { sent: true } as const
  }
  expect(await drainOutbox(() => now, { send, close: () => {} })).toMatchObject({ sent: 1 })
})

it.each([
  ["http://10.0.0.8/p/a", false],
  ["https://huiwu.example/p/a", true],
])("offers to end mails at %s; with one click: %s", async (page, oneClick) => {
  const smtp = await mailServer()
  const transport = smtpTransport(smtp.url)
  await transport.send({ ...MAIL, page }).finally(transport.close)
  const keys = (await PostalMime.parse(smtp.received[0]?.raw ?? "")).headers.map(({ key }) => key)
  expect([keys.includes("list-unsubscribe"), keys.includes("list-unsubscribe-post")]).toEqual([true, oneClick])
})

it("a bounce finds its mail by a kept id, or as the only one to its address, and a warning fails nothing", async () => {
  const [smtp, imap] = await Promise.all([mailServer(), startImapServer("open-sesame")])
  onTestFinished(() => void imap.stop())
  await switchOn({ kind: "mailbox", url: imap.url, account: "huiwu", secret: "open-sesame", allowPlain: true })
  await queue("mail", [0, 0, 1, 2, 2, 3, 4], { title: "Change of room" })
  await pumpAt(minute(0))
  const bounce = (subject: string, ...lines: string[]) =>
    imap.mails.push({
      source: ["From: MAILER-DAEMON@example.cn", `Subject: ${subject}`, "", ...lines].join("\r\n"),
      flags: "",
    })
  const unknown = (nth: number) => `<deputy${nth}@example.cn>: 550 5.1.1 User unknown`
  const kept = smtp.received.find(({ to }) => to[0] === "deputy0@example.cn")?.messageId
  bounce("failure notice", unknown(0), "Message-ID: <tencent_1@qq.example>", `X-OQ-MSGID: ${kept}`)
  bounce("failure notice", unknown(1))
  bounce("failure notice", unknown(2))
  bounce("failure notice", unknown(3), "Message-ID: <private@example.cn>", "Subject: Lunch")
  bounce("Warning: message delayed 4 hours", "Your mail to deputy4@example.cn has not yet been delivered.")
  await readOfficeMailbox(minute(1))
  expect(
    await db().outboxMessage.findMany({ where: { failedAt: { not: null } }, orderBy: { number: "asc" } }),
  ).toMatchObject([
    { providerId: kept, lastError: "550 5.1.1 User unknown" },
    { payload: { to: "deputy1@example.cn" } },
  ])
  expect(imap.mails.map(({ flags }) => flags.includes("Flagged"))).toEqual([false, false, true, true, false])
})

it.each([
  ["LOGIN", "Login error or password error", "password_refused"],
  ["SELECT", "SELECT Unsafe Login. Please contact the help desk", "permission"],
])("a mailbox that refuses %s is shown with its own words", async (command, words, cause) => {
  const imap = await startImapServer("open-sesame", { [command]: words })
  onTestFinished(() => void imap.stop())
  await switchOn({ kind: "mailbox", url: imap.url, account: "huiwu", secret: "open-sesame", allowPlain: true })
  await readOfficeMailbox(minute(1))
  expect(await downFor("mailbox")).toBe(`${cause}: ${words}`)
})
