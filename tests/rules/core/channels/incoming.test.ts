import { expect, test } from "vitest"
import { readIncoming } from "@/lib/platform/channels/incoming"

const read = (...lines: string[]) => readIncoming(Buffer.from(lines.join("\r\n")))
const mail = (from: string, subject: string, body: string, type = "text/plain") =>
  read(
    `From: ${from}`,
    "To: huiwu@yunxi.example",
    `Subject: ${subject}`,
    `Content-Type: ${type}; charset=utf-8`,
    "",
    body,
  )
const DAEMON = "MAILER-DAEMON@mx.example"
const QUOTED =
  "Received: by mx.example\nMessage-ID: <7@yunxi.example>\nSubject: =?UTF-8?B?6YCa55+l?=\n\nRoom 550 is closed."

test.each([
  [
    "with the mail below",
    DAEMON,
    "Mail delivery failed",
    `This address failed:\n  Wang@example.cn\n  host mx.example: 550 No such user\n\n---- This is a copy of the message ----\n${QUOTED}`,
    { ids: ["<7@yunxi.example>"], subject: "通知", reason: "550 No such user" },
  ],
  [
    "without a code",
    DAEMON,
    "failure notice",
    `I was not able to deliver this.\n<wang@example.cn>:\nThe mailbox is full.\n\n${QUOTED}`,
    { ids: ["<7@yunxi.example>"], reason: "The mailbox is full." },
  ],
  [
    "in Chinese, without the mail",
    "PostMaster@mail.example",
    "系统退信",
    "您的邮件无法发送到 wang@example.cn\n主 题：通知\n退信原因：收件人邮件地址不存在",
    { ids: [], subject: "通知", reason: "收件人邮件地址不存在" },
  ],
  [
    "from a server of another name",
    "gateway@mx.example",
    "Undeliverable: 通知",
    "Delivery to wang@example.cn has failed.\nReason: blocked by policy",
    { reason: "blocked by policy" },
  ],
  [
    "with the fields of the standard in its text",
    DAEMON,
    "Report",
    "Ask help@mx.example.\nFinal-Recipient: rfc822; wang@example.cn\nAction: failed\nStatus: 5.2.2",
    { reason: "5.2.2" },
  ],
  [
    "that names the id which a server has replaced",
    DAEMON,
    "Returned mail",
    "wang@example.cn: user unknown\nMessage-ID: <new@qq.example>\nX-OQ-MSGID: <7@yunxi.example>",
    { ids: ["<new@qq.example>", "<7@yunxi.example>"] },
  ],
  [
    "that only warns",
    DAEMON,
    "Delivery Status Notification",
    "This is a warning only. Delivery to wang@example.cn has failed so far; we will retry.",
    { state: "delayed" },
  ],
])("reads a bounce %s", async (_, from, subject, body, bounce) => {
  expect(await mail(from, subject, body)).toMatchObject({
    bounce: { state: "failed", recipients: ["wang@example.cn"], ...bounce },
  })
})

test.each([
  [DAEMON, "failure notice", "Sorry, no mailbox here by that name. (#5.1.1)"],
  [DAEMON, "通知", "Sorry, no mailbox here by that name. (#5.1.1)"],
  ["robot@mx.example", "Notice", "Sorry, I couldn't find any host named example.cn. (#5.1.2)"],
  [DAEMON, "failure notice", "Sorry, I wasn't able to establish an SMTP connection. (#4.4.1)"],
])("reads the words of qmail from %s under %s: %s", async (from, subject, reason) => {
  const opening =
    "Hi. This is the qmail-send program at mx.example.\nI'm afraid I wasn't able to deliver your message to the following addresses."
  const body = `${opening}\n\n<wang@example.cn>:\n${reason}\n\n--- Below this line is a copy of the message.\n\n${QUOTED}`
  expect(await mail(from, subject, body)).toEqual({
    bounce: { state: "failed", ids: ["<7@yunxi.example>"], recipients: ["wang@example.cn"], subject: "通知", reason },
  })
})

test("reads a bounce that is only HTML", async () => {
  expect(
    await mail(DAEMON, "退信", "<p>&lt;wang@example.cn&gt;<br>550 Mailbox not found</p>", "text/html"),
  ).toMatchObject({
    bounce: { recipients: ["wang@example.cn"], reason: "550 Mailbox not found" },
  })
})

test.each([
  ["an answer", "wang@example.cn", "回复：通知", `材料无法发送，请查收。\n${QUOTED}`],
  ["an absence note", "wang@example.cn", "Automatic reply: Delivery failure", "I cannot be reached until Monday."],
  ["a forwarded bounce", "wang@example.cn", "Fwd: Returned mail", `550 User unknown\n${QUOTED}`],
  ["a letter about a failure", "wang@example.cn", "会议材料", "文件投递失败，请再寄一份。"],
  ["news of the postmaster", "postmaster@mx.example", "Maintenance on Sunday", "The server rests from 2 to 4."],
  ["a mail that was passed on", DAEMON, "Delivery report", `Action: relayed\n${QUOTED}`],
])("takes %s for no bounce", async (_, from, subject, body) => {
  expect(await mail(from, subject, body)).toBeNull()
})

test("finds the note that Google Calendar keeps with the attendee", async () => {
  const calendar = [
    "BEGIN:VCALENDAR\r\nMETHOD:REPLY\r\nBEGIN:VEVENT\r\nUID:1",
    'ATTENDEE;PARTSTAT=DECLINED;X-RESPONSE-COMMENT="出差\\, 周五返回":mailto:wang@example.cn',
    "END:VEVENT\r\nEND:VCALENDAR",
  ]
  expect(await mail("wang@example.cn", "Declined", calendar.join("\r\n"), "text/calendar")).toMatchObject({
    replies: [{ state: "DECLINED", comment: "出差, 周五返回" }],
  })
})

test.each([
  ["failure notice", "Your message could not be delivered. This is a permanent error."],
  ["Returned mail", "Sorry, we gave up."],
  ["Notice", "We were unable to deliver your message."],
])("a plain “%s” of a server that does not name itself is a failed delivery", async (subject, words) => {
  const reason = "no mailbox here by that name (#5.1.1)"
  const body = `${words}\n\n<wang@example.cn>:\n${reason}\n\n--- Below this line is a copy of the message.\n\n${QUOTED}`
  expect(await mail(DAEMON, subject, body)).toMatchObject({
    bounce: { state: "failed", ids: ["<7@yunxi.example>"], reason },
  })
})

const COPY =
  "From: huiwu@yunxi.example\nTo: wang@example.cn\nMessage-ID: <7@yunxi.example>\nSubject: Notice\n\nRoom 550 is closed."
const withHeaders = (headers: string[], body: string) =>
  read(...headers, "To: huiwu@yunxi.example", "Content-Type: text/plain; charset=utf-8", "", body)

test.each([
  [
    "Exim",
    [`From: Mail Delivery System <${DAEMON}>`, "X-Failed-Recipients: wang@example.cn", "Auto-Submitted: auto-replied"],
    "Mail delivery failed: returning message to sender",
    `This is a permanent error. The following address(es) failed:\n\n  wang@example.cn\n    Unrouteable address\n\n------ This is a copy of the message, including all the headers. ------\n\n${COPY}`,
  ],
  [
    "qmail after days of trying",
    ["Return-Path: <>", `From: ${DAEMON}`],
    "failure notice",
    `This is a permanent error; I've given up.\n\n<wang@example.cn>:\nRemote host said: 451 Your mail is delayed, we will retry\nI'm not going to try again; this message has been in the queue too long.\n\n--- Below this line is a copy of the message.\n\n${COPY}`,
  ],
  [
    "a Chinese provider that lists the mail's details",
    ["From: Postmaster@mail.example"],
    "系统退信",
    "抱歉，您的邮件被退回来了……\n原邮件信息：\n时 间：2027-01-06 09:05\n主 题：通知\n收件人：wang@example.cn\n退信原因：对方邮箱已满",
  ],
  [
    "a Chinese provider that says that it has stopped trying",
    ["From: PostMaster@mail.example"],
    "来自mail.example的退信",
    "很抱歉，您发送的邮件被退回。\n无法发送到 wang@example.cn\n退信原因：多次投递失败，系统不会继续尝试投递。",
  ],
  [
    "a server that returns a mail about a delay",
    [`From: ${DAEMON}`],
    "Undeliverable: Opening delayed until 10:00",
    "Delivery has failed to these recipients:\nwang@example.cn\n550 No such user",
  ],
  [
    "a server that returns the mail below a line in Chinese",
    ["From: postmaster@mail.example"],
    "退信：通知",
    "邮件无法投递到 wang@example.cn：用户不存在\n\n-------- 原始邮件 --------\n主题：通知\n\nThe opening is delayed. 回执无需重新提交。",
  ],
])("a plain bounce of %s is a failure", async (_, headers, subject, body) => {
  expect(await withHeaders([...headers, `Subject: ${subject}`], body)).toMatchObject({
    bounce: { state: "failed", recipients: ["wang@example.cn"] },
  })
})

test.each([
  [
    "Exim's warning",
    [`From: Mail Delivery System <${DAEMON}>`, "Subject: Warning: message 1rA-0004 delayed 24 hours"],
    "A message that you sent has not yet been delivered to wang@example.cn.\nNo action is required on your part. Delivery attempts will continue for some time. Eventually the mail delivery software will give up, and the message will be returned to you.",
    "delayed",
  ],
  [
    "a warning that explains what a permanent error would be",
    [`From: ${DAEMON}`, "Subject: Delivery Status Notification (Delay)"],
    "Delivery to wang@example.cn has been delayed. You will be told if it fails with a permanent error.",
    "delayed",
  ],
  [
    "a warning in Chinese",
    ["From: postmaster@mail.example", "Subject: 邮件投递状态通知"],
    "发往 wang@example.cn 的邮件暂时无法投递，系统正在重试。",
    "delayed",
  ],
  [
    "an absence note under its own subject",
    ["Return-Path: <>", "From: wang@example.cn", "Auto-Submitted: auto-replied", "Subject: Away until Monday"],
    "I am not able to reach my mail. Please write to li@example.cn.",
    undefined,
  ],
  [
    "an absence note in Chinese",
    ["Return-Path: <>", "From: wang@example.cn", "Auto-Submitted: auto-replied", "Subject: 休假通知"],
    "本人休假，期间无法发送邮件，急事请联系 li@example.cn。",
    undefined,
  ],
])("%s is no failure", async (_, headers, body, state) => {
  const incoming = await withHeaders(headers, body)
  expect(incoming && "bounce" in incoming ? incoming.bounce.state : undefined).toBe(state)
})
