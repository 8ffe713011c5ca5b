// @module-tag long
import { execFileSync } from "node:child_process"
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import ICAL from "ical.js"
import nodeIcal from "node-ical"
import PostalMime from "postal-mime"
import { beforeEach, expect, it, onTestFinished } from "vitest"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { GIVEN_UP } from "@/lib/core/notices/queries/notices"
import { noticeSettingsInput } from "@/lib/core/notices/schema"
import { saveNoticeSettings } from "@/lib/core/notices/store/rounds"
import { giveUp } from "@/lib/core/notices/store/settle"
import { Prisma } from "@/lib/generated/prisma/client"
import { db } from "@/lib/platform/db"
import { readOfficeMailbox } from "@/lib/session/invitations/store/receive"
import { inviteEverybody } from "@/lib/session/invitations/store/send"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { minute, pumpAt, switchOn } from "@/tests/store/core/channels/sending"
import { startImapServer } from "@/tests/store/core/notices/mail/imap-server"
import type { MailServer } from "@/tests/store/core/notices/mail/mail-server"
import { startMailServer } from "@/tests/store/core/notices/mail/mail-server"
import { accepted, published } from "@/tests/store/workflows/publishing/flow"
import { at, type SmallSession, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { isInstalled } from "@/tests/support/installed"
import { expectConsole } from "@/tests/support/quiet"

freshDatabase({ forEachTest: true })
let session: SmallSession
let smtp: MailServer
let imap: Awaited<ReturnType<typeof startImapServer>>
let reply: () => number
beforeEach(async () => {
  session = await smallSession()
  reply = () => 250
  smtp = await startMailServer({ answer: () => reply() })
  imap = await startImapServer("open-sesame")
  await switchOn(
    { kind: "mail", url: smtp.url, sign: "会务 <huiwu@example.cn>" },
    { kind: "mailbox", url: imap.url, account: "huiwu", secret: "open-sesame", allowPlain: true },
  )
  accepted(
    await saveNoticeSettings(
      session.organiser,
      noticeSettingsInput.parse({ eventId: session.eventId, invitations: true }),
    ),
  )
  await published(session)
  return () => Promise.all([smtp.stop(), imap.stop()])
})

const MOVED = { startsAt: at("2027-01-13", "15:00") }
async function changeDebate(data: Prisma.MeetingUpdateInput): Promise<void> {
  await db().meeting.update({ where: { id: session.debate }, data })
  await raiseDraft(db(), session.eventId)
  await published(session)
}

/** All invitations to the debate that have arrived by then, as two parsers agree to read them. */
async function arrived(later = 0) {
  await pumpAt(minute(later))
  const read = await Promise.all(
    smtp.received
      .filter(({ raw }) => /text\/calendar;[^\n]*method=/.test(String(raw)))
      .map(async ({ raw, to }) => {
        const { attachments } = await PostalMime.parse(raw, { attachmentEncoding: "utf8" })
        const text = String(attachments[0]?.content)
        const calendar = ICAL.Component.fromString(text)
        const method = calendar.getFirstPropertyValue("method")
        const { uid, sequence, startDate, summary, organizer } = new ICAL.Event(
          calendar.getFirstSubcomponent("vevent") ?? undefined,
        )
        const start = startDate.toJSDate()
        expect(attachments).toMatchObject([{ mimeType: "text/calendar", method, disposition: null }])
        expect(organizer).toBe("mailto:huiwu@example.cn")
        const other = Object.values(nodeIcal.sync.parseICS(text)).find((one) => one?.type === "VEVENT")
        expect(other).toMatchObject({ uid, summary, start, method })
        return { to: to.join(), text, uid, start, summary, step: `${method} ${sequence}` }
      }),
  )
  return read.filter(({ summary }) => summary.includes("代表团审议"))
}

it("invites only those concerned, and raises the sequence with every update", async () => {
  for (const data of [MOVED, { note: "请带报告" }, { cancelledAt: minute(0) }, { cancelledAt: null }]) {
    await arrived()
    await changeDebate(data)
  }
  const all = await arrived()
  expect(all.map(({ step }) => step)).toEqual(["REQUEST 0", "REQUEST 1", "REQUEST 2", "CANCEL 3", "REQUEST 4"])
  expect([...new Set(all.map(({ to, uid }) => to + uid))]).toEqual([expect.stringContaining("ligong@")])
  expect(all[1]).toMatchObject({
    start: MOVED.startsAt,
    text: expect.stringMatching(/TZOFFSETTO:\+0800.*TZID=Asia\/Shanghai:20270113T150000.*TRIGGER:-PT1H/s),
  })
  // 张三 has one meeting and one mail. 李龚 has a notice, two invitations, and one mail for each change.
  expect(smtp.received).toHaveLength(1 + 3 + 4)
  expect(accepted(await inviteEverybody(session.organiser, session, minute(0)))).toBe(0)
})

it("asks for an answer only while a mailbox reads it, in the organisation's name, with the alarm last", async () => {
  await arrived()
  await switchOn({ kind: "mailbox", on: false })
  await db().officeSettings.upsert({
    where: { id: "office" },
    create: { id: "office", settings: { name: "云溪县人大" } },
    update: { settings: { name: "云溪县人大" } },
  })
  await changeDebate(MOVED)
  const sent = (await arrived()).map(({ text }) => {
    const entry = ICAL.Component.fromString(text).getFirstSubcomponent("vevent")
    expect(text).toMatch(/END:VALARM\r?\nEND:VEVENT/)
    return [
      entry?.getFirstProperty("organizer")?.getParameter("cn"),
      entry?.getFirstProperty("attendee")?.getParameter("rsvp"),
    ]
  })
  expect(sent).toEqual([
    ["会务", "TRUE"],
    ["云溪县人大", "FALSE"],
  ])
})

it("without invitations, a change notice starts none, because it has a calendar file", async () => {
  await db().outboxMessage.deleteMany({ where: { kind: "calendar" } })
  await db().invitation.deleteMany()
  const settings = noticeSettingsInput.parse({ eventId: session.eventId, entryInNotice: true })
  accepted(await saveNoticeSettings(session.organiser, settings))
  await arrived()
  expect(accepted(await inviteEverybody(session.organiser, session, minute(0)))).toBe(0)
  await changeDebate(MOVED)
  expect(await arrived()).toEqual([])
  expect(smtp.received).toHaveLength(2 + 1)
  expect(String(smtp.received.at(-1)?.raw)).toContain("calendar.ics")
})

it("an update replaces an invitation that has to be tried again", async () => {
  expectConsole(/mail_server/)
  reply = () => 451
  await arrived()
  reply = () => 250
  await changeDebate(MOVED)
  await arrived(2)
  expect((await arrived(2)).map(({ step }) => step)).toEqual(["REQUEST 1"])
})

it("a move that is taken back sends nothing, and the calendar's sequence stays valid", async () => {
  await arrived()
  await changeDebate(MOVED)
  await rewordOutbox(minute(0))
  await changeDebate({ startsAt: at("2027-01-13", "14:30") })
  await arrived()
  expect(smtp.received).toHaveLength(4)
  expect(await db().invitation.findMany({ where: { meetingId: session.debate } })).toMatchObject([{ sequence: 0 }])
})

it("a notice that fails with its entry is listed to be told by hand", async () => {
  await arrived()
  await changeDebate(MOVED)
  await rewordOutbox(minute(0))
  await giveUp(Prisma.sql`"sentAt" IS NULL AND payload->'calendar' IS NOT NULL`, "550", minute(0))
  expect(await db().handMessage.findMany({ where: { failure: "550" } })).toMatchObject([
    { participationId: session.people.李龚, kind: "notice" },
  ])
})

it.runIf(isInstalled("khal"))("a real calendar moves the entry and calls it off [needs khal]", async () => {
  const home = mkdtempSync(path.join(tmpdir(), "huiwu-khal-"))
  onTestFinished(() => rmSync(home, { recursive: true }))
  mkdirSync(`${home}/own`)
  writeFileSync(
    `${home}/config`,
    `[calendars]\n[[own]]\npath=${home}/own\n[sqlite]\npath=${home}/db\n[locale]\nlocal_timezone=UTC\ndefault_timezone=UTC\ntimeformat=%H:%M\nlongdateformat=%Y-%m-%d\n`,
  )
  const khal = (words: string[], input = "") =>
    execFileSync("khal", ["-c", `${home}/config`, ...words], { input, encoding: "utf8" }).trim()
  for (const [data, shown] of [
    [null, "06:30 CONFIRMED"],
    [MOVED, "07:00 CONFIRMED"],
    [{ cancelledAt: minute(0) }, "07:00 CANCELLED"],
  ] as const) {
    if (data) await changeDebate(data)
    khal(["import", "--batch"], (await arrived()).at(-1)?.text)
    expect(khal(["list", "-df", "", "-f", "{start-time} {status}", "2027-01-13"])).toBe(shown)
  }
})

const receive = (...lines: string[]) => imap.mails.push({ source: lines.join("\r\n"), flags: "" })

it("reads a calendar's answer into the receipts, but not from a stranger or for an older time", {
  tags: "ci",
}, async () => {
  const [first] = await arrived()
  await changeDebate(MOVED)
  for (const [who, sequence, state] of [
    ["ligong", 1, "DECLINED"],
    ["ligong", 0, "ACCEPTED"],
    ["zhangsan", 1, "ACCEPTED"],
  ])
    receive(
      "Content-Type: text/calendar; method=REPLY; charset=utf-8",
      "",
      "BEGIN:VCALENDAR",
      "METHOD:REPLY",
      "BEGIN:VEVENT",
      `UID:${first?.uid}`,
      `SEQUENCE:${sequence}`,
      `ATTENDEE;PARTSTAT=${state}:mailto:${who}@example.cn`,
      "COMMENT:出差",
      "END:VEVENT",
      "END:VCALENDAR",
    )
  receive("Content-Type: text/calendar", "", "no calendar")
  await readOfficeMailbox(minute(1))
  expect(await db().presence.findMany()).toMatchObject([
    {
      participationId: session.people.李龚,
      meetingId: session.debate,
      answer: "LEAVE",
      decision: "PENDING",
      reason: "出差",
    },
  ])
  expect(imap.mails.map(({ flags }) => flags.includes("Flagged"))).toEqual([false, true, true, true])
})

it("a mail has both parts and a way to end mails; when it bounces it has failed, with the reason", async () => {
  await arrived()
  const { messageId, raw = "" } = smtp.received.find(({ subject }) => !subject.includes("邀请")) ?? {}
  const { html, headers } = await PostalMime.parse(raw)
  expect(html).toMatch(/href="[^"]+\/s\/[\w-]{43}"/)
  // Channels are chosen for one event, so this is the person's page there.
  expect(headers.find(({ key }) => key === "list-unsubscribe")?.value).toMatch(/^<http[^>]+\/p\/[\w-]{43}\/channels>$/)
  receive(
    "Content-Type: multipart/report; report-type=delivery-status; boundary=b",
    "",
    "--b",
    "Content-Type: message/delivery-status",
    "",
    "Action: failed",
    "Diagnostic-Code: smtp; 550 unknown user",
    "--b",
    "Content-Type: text/rfc822-headers",
    "",
    `Message-ID: ${messageId}`,
    "--b--",
  )
  await readOfficeMailbox(minute(1))
  expect(await db().outboxMessage.findMany({ where: GIVEN_UP })).toMatchObject([
    { providerId: messageId, lastError: "smtp; 550 unknown user" },
  ])
})

it("a mailbox that refuses the password shows as down", async () => {
  await switchOn({ kind: "mailbox", url: imap.url, account: "huiwu", secret: "wrong", allowPlain: true })
  await readOfficeMailbox(minute(1))
  expect(await db().channel.findUnique({ where: { kind: "mailbox" } })).toMatchObject({ downSince: minute(1) })
})
