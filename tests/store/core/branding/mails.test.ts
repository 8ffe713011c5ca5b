// @module-tag long
import ICAL from "ical.js"
import PostalMime from "postal-mime"
import { afterAll, beforeAll, expect, it } from "vitest"
import { importScheduleFile } from "@/lib/cli/demo/import-files"
import { brandingInput } from "@/lib/core/branding/schema"
import { saveBranding, saveLogo } from "@/lib/core/branding/store"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { mailPayload, noticeInput } from "@/lib/core/notices/schema"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { sendNotice } from "@/lib/core/notices/store/send"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { updateOfficeSettings } from "@/lib/core/office/store/settings"
import { channelSettings } from "@/lib/kernel/channels"
import { db } from "@/lib/platform/db"
import { smtpTransport } from "@/lib/platform/mail"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { switchOn } from "@/tests/store/core/channels/sending"
import { conference, FRIDAY, NOW, THURSDAY } from "@/tests/store/core/guest-list/conference"
import { type MailServer, startMailServer } from "@/tests/store/core/notices/mail/mail-server"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { runMigrationPart } from "@/tests/support/releases/migration-part"
import { logoFile } from "./logo"

freshDatabase({ forEachTest: true })
let server: MailServer
beforeAll(async () => {
  server = await startMailServer()
})
afterAll(() => server.stop())

const SENDER = "events@example.org"
const HEADINGS = "Date,Start,End,Session,Room,Type,Dress code,Note"
const TWO_DAYS = [
  `${THURSDAY},08:00,09:00,Registration,Refectory,Registration,,`,
  `${THURSDAY},09:00,10:00,Keynote,Hall,,,`,
  `${FRIDAY},11:00,12:00,Closing plenary,Hall,,,`,
]

async function planned(sessions, branding = {}) {
  const forum = await conference()
  const { actor, eventId } = forum
  const settings = { ...(await officeSettingsOf()), name: "Growers’ Guild", linkAddress: "https://events.invalid" }
  accepted(await updateOfficeSettings(actor, settings))
  await switchOn({ kind: "mail", url: "smtp://mail.invalid", sign: SENDER })
  accepted(await saveBranding(actor, brandingInput.parse({ eventId, ...branding })))
  accepted(await forum.addPeople("Name,Email\nNoah Reid,noah@example.org"))
  const programme = Buffer.from([HEADINGS, ...sessions].join("\n"))
  if (sessions.length > 0) accepted(await editPlan(importScheduleFile)(actor, eventId, programme, "programme.csv"))
  return forum
}

/** The one mail that waits, as a mail program reads it. */
async function receive() {
  const later = new Date(NOW.getTime() + 3_600_000)
  const transport = smtpTransport(server.url, channelSettings.parse({ sign: SENDER }))
  await rewordOutbox(later)
  await drainOutbox(() => later, transport)
  transport.close()
  const mails = await Promise.all(server.received.splice(0).map(({ raw }) => PostalMime.parse(raw)))
  expect(mails).toHaveLength(1)
  return mails[0]
}

const shown = ({ html }) => html.replace(/<[^>]*>/g, " ").replace(/\s+/g, " ")
const hrefs = ({ html }) => Array.from(html.matchAll(/href="([^"]*)"/g), ([, href]) => href)
const inUtc = (value) => String(value instanceof ICAL.Time ? value.convertToZone(ICAL.Timezone.utcTimezone) : value)

function calendarOf({ attachments }) {
  const { content } = attachments.find(({ mimeType }) => mimeType === "text/calendar")
  const entries = new ICAL.Component(ICAL.parse(Buffer.from(content).toString())).getAllSubcomponents("vevent")
  return entries.map((entry) =>
    Object.fromEntries(
      ["uid", "dtstart", "dtend", "location", "status", "summary", "description"].map((name) => [
        name,
        inUtc(entry.getFirstPropertyValue(name)),
      ]),
    ),
  )
}

it("an invitation says when and where to be first, under the organiser's name, and loads nothing", async () => {
  const branding = {
    colour: "#ffee00",
    address: "1 Quay Street",
    contactName: "Helen Carter",
    contactEmail: "helen@example.org",
  }
  const { actor, eventId, publish } = await planned(TWO_DAYS, { ...branding, welcome: "Bring boots." })
  accepted(await saveLogo(actor, { eventId, file: await logoFile(300, 100) }))
  await publish()
  const mail = await receive()
  expect(mail).toMatchObject({
    subject: "Invitation: Forum",
    from: { name: "Growers’ Guild", address: SENDER },
    replyTo: [{ address: "helen@example.org" }],
  })
  for (const part of [shown(mail), mail.text.replace(/\s+/g, " ")]) {
    expect(part).toContain("Thu 14 Jan 2027, from 08:00 Refectory, 1 Quay Street")
    expect(part).toMatch(/Bring boots\..*Thu 14 Jan.*Keynote.*Fri 15 Jan.*Closing plenary.*reach Helen Carter/)
  }
  expect(hrefs(mail)).toEqual([expect.stringMatching(/^https:\/\/events\.invalid\/[ps]\//)])
  expect(mail.text).toContain(hrefs(mail)[0])
  expect(mail.html).toContain("background-color:#ffee00;color:#000000")
  expect(mail.html.match(/(?:src=|url\(|@import)[^ ]*/g)).toEqual(['src="cid:logo@huiwu"'])
  expect(mail.attachments.find(({ contentId }) => contentId === "<logo@huiwu>").mimeType).toBe("image/png")
  expect(calendarOf(mail)).toMatchObject([
    {
      dtstart: `${THURSDAY}T08:00:00Z`,
      dtend: `${THURSDAY}T09:00:00Z`,
      summary: "Forum",
      location: "Refectory, 1 Quay Street",
    },
    { dtstart: `${THURSDAY}T09:00:00Z`, summary: "Keynote", location: "Hall, 1 Quay Street" },
    { dtstart: `${FRIDAY}T11:00:00Z`, dtend: `${FRIDAY}T12:00:00Z` },
  ])
})

it("a gala's invitation has the organiser's words, the dress code and the note, as text", async () => {
  const dinner = `${THURSDAY},19:00,23:00,Gala dinner,Hall,,Black tie,Parking: https://example.org/map?a=1&b=2.`
  const { event, eventId, publish } = await planned([dinner])
  const { settings } = await event()
  const words = { invitationSubject: "Join us\r\nBcc: x@example.org", invitationOpening: "<b>Come</b> & {celebrate}" }
  await db().event.update({
    where: { id: eventId },
    data: { settings: { ...settings, notices: { ...settings.notices, ...words } } },
  })
  await publish()
  const mail = await receive()
  expect(mail.subject).toBe("Join us Bcc: x@example.org")
  expect(mail.html).toContain("&lt;b&gt;Come&lt;/b&gt; &amp; {celebrate}")
  expect(shown(mail)).toContain("Thu 14 Jan 2027, 19:00–23:00 Hall Dress: Black tie Parking:")
  expect(hrefs(mail)).toContain("https://example.org/map?a=1&amp;b=2")
  expect(calendarOf(mail)).toMatchObject([{ dtstart: `${THURSDAY}T19:00:00Z` }])
})

it("the organiser's subject, opening and welcome text all reach somebody who has said yes, and the notice page", async () => {
  const forum = await planned(TWO_DAYS, { welcome: "Black tie." })
  const { settings } = await forum.event()
  const notices = { ...settings.notices, invitationSubject: "See you there", invitationOpening: "Come by 7:45." }
  await db().event.update({ where: { id: forum.eventId }, data: { settings: { ...settings, notices } } })
  await forum.openForm()
  accepted(await forum.answer("Noah Reid", {}))
  await db().outboxMessage.deleteMany()
  await forum.publish()
  const mail = await receive()
  expect([mail.subject, shown(mail)]).toEqual(["See you there", expect.stringContaining("Come by 7:45. Black tie.")])
  expect((await db().notice.findFirstOrThrow()).body).toMatch(/^Come by 7:45\./)
})

it("each assigned session is an entry of the calendar file, with its own place", async () => {
  const forum = await planned([])
  const programme = [
    "Date,Start,End,Session,Room,Attendees",
    `${THURSDAY},09:00,10:00,Plenary,Hall,Noah Reid`,
    `${THURSDAY},14:00,15:00,Committee,Studio,Noah Reid`,
  ]
  accepted(await editPlan(importScheduleFile)(forum.actor, forum.eventId, Buffer.from(programme.join("\n")), "p.csv"))
  await forum.publish()
  expect(calendarOf(await receive())).toMatchObject([
    { summary: "Plenary", location: "Hall", dtend: `${THURSDAY}T10:00:00Z` },
    { summary: "Committee", location: "Studio", dtstart: `${THURSDAY}T14:00:00Z` },
  ])
})

it("a long programme keeps every talk and drops the breaks", async () => {
  const day = (date) =>
    [10, 11, 12, 13, 14, 15, 16].flatMap((hour) => [
      ...["Hall", "Studio"].map((room) => `${date},${hour}:00,${hour}:40,Talk ${date}-${hour}-${room},${room},,,`),
      `${date},${hour}:40,${hour + 1}:00,Coffee break,Refectory,,,`,
    ])
  const { publish } = await planned([...day(THURSDAY), ...day(FRIDAY)])
  await publish()
  const text = shown(await receive())
  expect([text.match(/Talk 2027/g).length, text.includes("Coffee")]).toEqual([28, false])
})

it("a change says in its subject what happened, and its calendar file replaces the first", async () => {
  const { eventId, publish } = await planned(TWO_DAYS)
  await publish()
  const [thursday, keynote, friday] = calendarOf(await receive())
  const change = async (title, data) => {
    await db().meeting.updateMany({ where: { eventId, title }, data })
    await raiseDraft(db(), eventId)
    await publish()
    return receive()
  }
  const moved = await change("Registration", { startsAt: new Date(`${THURSDAY}T07:30:00Z`) })
  expect(moved.subject).toBe("[Forum] New time: Registration")
  expect(calendarOf(moved)).toEqual([
    { ...thursday, dtstart: `${THURSDAY}T07:30:00Z`, description: thursday.description.replace("08:00", "07:30") },
    keynote,
    friday,
  ])
  expect(thursday.description).toMatch("08:00 · Registration")
  const cancelled = await change("Closing plenary", { cancelledAt: NOW })
  expect(cancelled.subject).toBe("[Forum] Cancelled: Closing plenary")
  expect(calendarOf(cancelled)[2]).toMatchObject({ uid: friday.uid, status: "CANCELLED" })
})

it("the HTML stays under 100 kB whatever is written, and the plain text stays whole", async () => {
  const { actor, eventId } = await planned(TWO_DAYS)
  const body = "http://a.cn ".repeat(660).trim().replaceAll(" ", '"').replaceAll("http", " http").slice(0, 7990)
  const lines = Array.from({ length: 1500 }, (_, at) => `Session ${at} moves to another room, at the same time.`)
  const notice = { eventId, title: "Links", body, audience: { everybody: true }, wantsAnswer: false }
  accepted(await sendNotice(actor, noticeInput.parse(notice), NOW))
  await db()
    .$executeRaw`UPDATE "OutboxMessage" SET payload = jsonb_set(payload, '{content,lines}', ${JSON.stringify(lines)}::jsonb)`
  const mail = await receive()
  expect(Buffer.byteLength(mail.html)).toBeLessThan(100_000)
  expect(shown(mail)).toContain("This email was shortened.")
  expect(mail.text).toContain(body.trim())
})

it("the upgrade gives the design and its button to a mail that has only a text, and leaves the others", {
  tags: "ci",
}, async () => {
  const { actor, eventId, idOf, linkOf } = await planned(TWO_DAYS)
  const [pageOf, token] = [await idOf("Noah Reid"), await linkOf("Noah Reid")]
  const words = { subject: "Old", text: `Hello\n\nYour page: {@${pageOf}}\n\nGoodbye` }
  const payload = { ...words, to: "noah@example.org", name: "", eventId, pageOf }
  await db().outboxMessage.create({ data: { kind: "notice", dedupeKey: "old", payload, nextTryAt: NOW } })
  await runMigrationPart("0148_mails_visits_warnings", "-- Mails")
  const mail = await receive()
  expect(shown(mail)).toMatch(/Hello Goodbye [&#\d;]* Open my page/)
  expect(hrefs(mail)).toEqual([`https://events.invalid/p/${token}`])

  const notice = { eventId, title: "Parking", body: "Use gate 2.", audience: { everybody: true } }
  accepted(await sendNotice(actor, noticeInput.parse(notice), NOW))
  const all = () => db().outboxMessage.findMany({ orderBy: { id: "asc" } })
  const before = await all()
  await runMigrationPart("0148_mails_visits_warnings", "-- Mails")
  expect(await all()).toEqual(before)
})

it("the upgrade words a calendar's own mail too, in Chinese unless the organisation has another language", {
  tags: "ci",
}, async () => {
  const calendarMail = { round: "r", subject: "邀请", text: "请到会\n\n{@p}", content: null }
  const payload = { to: "", name: "", eventId: "", pageOf: "p", subject: "通知", text: "会场调整", calendarMail }
  await db().officeSettings.deleteMany()
  await db().outboxMessage.create({ data: { kind: "notice", dedupeKey: "old", payload } })
  await runMigrationPart("0148_mails_visits_warnings", "-- Mails")
  const upgraded = mailPayload.parse((await db().outboxMessage.findFirstOrThrow()).payload)
  const button = { label: "打开个人页面", line: "" }
  expect(upgraded.content).toEqual({ locale: "zh-CN", title: "通知", body: "会场调整", button })
  expect(upgraded.calendarMail.content).toEqual({ locale: "zh-CN", title: "邀请", body: "请到会", button })
})
