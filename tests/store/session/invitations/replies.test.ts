// @module-tag long
import { afterEach, expect, onTestFinished, test, vi } from "vitest"
import { loadMailRenderer } from "@/lib/core/notices/queries/mail-renderer"
import { receiptRows } from "@/lib/core/notices/queries/receipts"
import { db } from "@/lib/platform/db"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { settleWaiting } from "@/lib/workflows/inbox/store"
import { JOBS } from "@/lib/workflows/nouns/answers/jobs"
import { switchOn } from "@/tests/store/core/channels/sending"
import { startImapServer } from "@/tests/store/core/notices/mail/imap-server"
import { weeklyOffice } from "@/tests/store/workflows/small-meetings/weekly"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/sample-event"
import { accepted } from "@/tests/support/small-office"

freshDatabase({ forEachTest: true })
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

const ON_8_MARCH = "RECURRENCE-ID;TZID=America/New_York:20270308T090000"

/** An office with a mailbox, whose meeting on three Mondays from 1 March is in everybody's calendar. */
async function answeringOffice(rule = "FREQ=WEEKLY;BYDAY=MO;COUNT=3") {
  const office = await weeklyOffice()
  const imap = await startImapServer("open-sesame")
  onTestFinished(() => imap.stop())
  await switchOn({ kind: "mailbox", url: imap.url, account: "huiwu", secret: "open-sesame", allowPlain: true })
  await office.sentSeries({ rule })
  /** Somebody answers the invitation that their calendar has. Each part is a state, and further lines. */
  async function answer(
    name: string,
    parts: string[][],
    { from = name, sent = office.invitations[name], method = "REPLY" } = {},
  ) {
    const head = [/^UID:.*/m, /^SEQUENCE:.*/m].map((line) => line.exec(sent)[0])
    const entries = parts.flatMap(([state, ...more]) => [
      ...["BEGIN:VEVENT", ...head, ...more],
      ...[`ATTENDEE;PARTSTAT=${state}:mailto:${from}@example.org`, "END:VEVENT"],
    ])
    const lines = ["Content-Type: text/calendar; charset=utf-8", "", "BEGIN:VCALENDAR", `METHOD:${method}`]
    imap.mails.push({ source: [...lines, ...entries, "END:VCALENDAR"].join("\r\n"), flags: "" })
    await JOBS.invitations[0].run(office.pass())
  }
  /** What the list of replies shows of somebody, date by date. */
  const repliesOf = async (name: string): Promise<string[]> =>
    Promise.all(
      (await office.meetings({ cancelledAt: null })).map(async ({ eventId }) => {
        const { answer } = (await receiptRows(db(), eventId, null, false)).find((row) => row.name === name)
        return answer
      }),
    )
  const unused = async (actor = office.admin, locale = "en") =>
    (await waitingFor(actor, office.pass(), locale)).filter(({ code }) => code === "calendar_reply_unused")
  return { ...office, answer, repliesOf, unused }
}

test("an answer to a series counts for each date, and one to a date for that alone", async () => {
  const { answer, repliesOf, unused, invitations } = await answeringOffice()
  expect(invitations.Ann).toContain("RSVP=TRUE")
  await answer("Ann", [["DECLINED"]])
  await answer("Bob", [["DECLINED", "RECURRENCE-ID:20270315T130000Z"]], { method: "COUNTER" })
  await answer("Cy", [["DECLINED", ON_8_MARCH], ["ACCEPTED"]])
  expect(await repliesOf("Ann")).toEqual(["LEAVE", "LEAVE", "LEAVE"])
  expect(await repliesOf("Bob")).toEqual(["NONE", "NONE", "LEAVE"])
  expect(await repliesOf("Cy")).toEqual(["ATTEND", "LEAVE", "ATTEND"])
  await answer("Bob", [["DECLINED", "RECURRENCE-ID;RANGE=THISANDFUTURE:20270308T140000Z"]])
  expect(await repliesOf("Bob")).toEqual(["NONE", "LEAVE", "LEAVE"])
  expect(await unused()).toEqual([])
})

test("a yes to the series takes back a no to the series, but not the no to one date or its reason", async () => {
  const { answer, repliesOf } = await answeringOffice()
  await answer("Ann", [["DECLINED", ON_8_MARCH, "COMMENT:Dentist"]])
  await answer("Ann", [["DECLINED"]])
  await answer("Ann", [["ACCEPTED"], ["ACCEPTED", ON_8_MARCH]])
  expect(await repliesOf("Ann")).toEqual(["ATTEND", "LEAVE", "ATTEND"])
  expect(await db().presence.findMany({ where: { answer: "LEAVE", endedAt: null } })).toMatchObject([
    { reason: "Dentist" },
  ])
  await answer("Ann", [["ACCEPTED", ON_8_MARCH]])
  expect(await repliesOf("Ann")).toEqual(["ATTEND", "ATTEND", "ATTEND"])
})

test("a no finds its date after that has moved, also past its neighbour", async () => {
  const { answer, repliesOf, edit, on, deliver } = await answeringOffice()
  accepted(await edit(await on("2027-03-08"), "one", { day: "2027-03-10" }))
  await deliver()
  await answer("Ann", [["DECLINED", ON_8_MARCH, "DTSTART:20270310T140000Z"]])
  expect(await repliesOf("Ann")).toEqual(["NONE", "LEAVE", "NONE"])
  accepted(await edit(await on("2027-03-01"), "one", { day: "2027-03-12" }))
  await deliver()
  await answer("Bob", [["DECLINED", "RECURRENCE-ID:20270312T140000Z"]])
  expect(await repliesOf("Bob")).toEqual(["NONE", "LEAVE", "NONE"])
})

test("a no to a single meeting replaces a yes in the list of replies", async () => {
  const { answer, repliesOf } = await answeringOffice("")
  await answer("Ann", [["ACCEPTED"]])
  expect(await repliesOf("Ann")).toEqual(["ATTEND"])
  await answer("Ann", [["DECLINED"]])
  expect(await repliesOf("Ann")).toEqual(["LEAVE"])
})

test("an answer to a single meeting counts after new words, but not after a new time", async () => {
  const { answer, repliesOf, unused, edit, on, deliver, invitations } = await answeringOffice("")
  const first = { ...invitations }
  for (const note of ["Bring the report", "Bring both reports"]) {
    accepted(await edit(await on("2027-03-01"), "one", { note }))
    await deliver()
  }
  expect(invitations.Ann).toContain("SEQUENCE:2")
  await answer("Ann", [["ACCEPTED"]], { sent: first.Ann })
  expect(await repliesOf("Ann")).toEqual(["ATTEND"])
  const sent = invitations.Bob
  accepted(await edit(await on("2027-03-01"), "one", { from: "11:00", to: "12:00" }))
  await deliver()
  await answer("Bob", [["ACCEPTED"]], { sent })
  expect(await repliesOf("Bob")).toEqual(["NONE"])
  expect(await unused()).toMatchObject([{ detail: expect.stringContaining("earlier version") }])
})

test("an answer that is not recorded waits for the organiser until it is marked as seen", { tags: "ci" }, async () => {
  const { answer, unused, edit, on, deliver, invitations, admin, pass } = await answeringOffice()
  const sent = invitations.Bob
  accepted(await edit(await on("2027-03-15"), "one", { from: "11:00", to: "12:00" }))
  await deliver()
  for (const _ of ["once", "twice"])
    await answer("Ann", [["DECLINED", ON_8_MARCH, "COMMENT:Dentist"]], { from: "a.lee" })
  await answer("Bob", [["DECLINED"]], { sent })
  await answer("Cy", [["DECLINED", "RECURRENCE-ID:20270322T130000Z"]])
  for (const name of ["Ann", "Cy"]) await answer(name, [["TENTATIVE"]])
  expect(await db().presence.count()).toBe(0)
  const items = await unused()
  expect(items.map(({ sentence, detail }) => `${sentence} | ${detail}`).sort()).toEqual([
    expect.stringMatching(/^Ann answered No .*Stand-up, .*Mar 8.* another address, a\.lee@example\.org · Dentist$/),
    expect.stringMatching(/^Ann, Cy answered Maybe .*Stand-up, all dates .* only Yes and No/),
    expect.stringMatching(/^Bob answered No .*Stand-up, all dates .* earlier version/),
    expect.stringMatching(/^Cy answered No .*Stand-up, .*Mar 22.* not clear which dates/),
  ])
  expect((await unused(admin, "zh-CN")).map(({ sentence }) => sentence)).toContain(
    "Bob在日历中答复“谢绝”：Stand-up，全部日期",
  )
  expect(await unused(await makeUser("stranger", "CLERK"))).toEqual([])
  for (const { code, id } of items) accepted(await settleWaiting(admin, { code, id }, pass()))
  expect(await unused()).toEqual([])
})

test("a no that comes when replies are closed is shown to the organiser", async () => {
  const { answer, unused, pass } = await answeringOffice()
  pass(6 * 1440)
  await answer("Ann", [["DECLINED", "RECURRENCE-ID:20270301T140000Z"]])
  expect(await unused()).toMatchObject([{ detail: expect.stringContaining("no longer reply") }])
})

test.each([
  ["a series", "FREQ=WEEKLY;BYDAY=MO;COUNT=2"],
  ["a single meeting", ""],
])("without a mailbox, answers to %s go to its organiser, and the mail says how to reply", async (_, rule) => {
  const { admin, sentSeries, invitations } = await weeklyOffice()
  await db().user.update({ where: { id: admin.id }, data: { email: "cy@example.org" } })
  const mails = await sentSeries({ rule })
  const organizerOf = (name: string): string => /^ORGANIZER.*/m.exec(invitations[name].replaceAll("\r\n ", ""))[0]
  expect(organizerOf("Ann")).toMatch(/SENT-BY="mailto:.+:mailto:cy@example\.org$/)
  // Cy's calendar would take an invitation from Cy for an entry that it has already.
  expect(organizerOf("Cy")).not.toContain("cy@example.org")
  const { text, html } = (await loadMailRenderer(mails))(
    mails.find(({ name }) => name === "Ann"),
    { page: "https://office.invalid/p" },
  )
  for (const part of [text, html])
    expect(part).toContain(
      "goes to cy@example.org and is not recorded automatically. Please reply with the link in this email.",
    )
})
