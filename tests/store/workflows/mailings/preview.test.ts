// @module-tag long
import { expect, test, vi } from "vitest"
import { brandingInput } from "@/lib/core/branding/schema"
import { saveBranding } from "@/lib/core/branding/store"
import { openChannels } from "@/lib/core/channels/queries"
import { updateSettings } from "@/lib/core/events/store/update"
import { noticeInput, noticeSettingsInput } from "@/lib/core/notices/schema"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { saveNoticeSettings } from "@/lib/core/notices/store/rounds"
import { sendNotice } from "@/lib/core/notices/store/send"
import { openChannel } from "@/lib/platform/channels/open"
import { db } from "@/lib/platform/db"
import { DEMO_SETTINGS, isDemo } from "@/lib/platform/demo-mailbox"
import { mailOfEnvironment } from "@/lib/platform/mail"
import { composed } from "@/lib/platform/mail-message"
import { mailboxFor } from "@/lib/workflows/mailings/queries/mailbox"
import { previewMail } from "@/lib/workflows/mailings/queries/preview"
import { previewSetupFor } from "@/lib/workflows/mailings/queries/preview-setup"
import { sentMailFor } from "@/lib/workflows/mailings/queries/sent-mail"
import { MAILING_LIMITS, previewInput, reminderInput, testMailInput } from "@/lib/workflows/mailings/schema"
import { saveInvitation } from "@/lib/workflows/mailings/store/invitation"
import { saveReminder } from "@/lib/workflows/mailings/store/reminders"
import { sendTestMail } from "@/lib/workflows/mailings/store/test-mail"
import { NOW } from "@/tests/store/core/guest-list/conference"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { withMailAndClock } from "@/tests/store/workflows/registration/visitor"
import { freshDatabase } from "@/tests/support/database"
import { sendDueReminders } from "@/tests/support/reminders"
import { makeUser } from "@/tests/support/users"
import { answeredForum, deliver, draftForum } from "./forum"

freshDatabase({ forEachTest: true })
withMailAndClock()

const WORDS = { subject: "Join us at the Forum", opening: "We would <i>love</i> to see you." }
const INVITATION = { kind: "invitation", ...WORDS }
const PERSONAL_LINK = /\/[ps]\/[\w-]{20}/

const preview = async ({ actor, eventId, idOf }, name, draft) =>
  previewMail(actor, previewInput.parse({ eventId, readerId: name && (await idOf(name)), draft }), NOW)
const sendTest = async ({ actor, eventId, idOf }, now = NOW) => {
  const input = { eventId, readerId: await idOf("Ann Lee"), draft: INVITATION, to: " me@example.org " }
  return sendTestMail(actor, testMailInput.parse(input), now)
}

/** The two differ only in the reader's link, and in where links open. */
function expectSameMail(shown, sent): void {
  expect(sent.html).toMatch(PERSONAL_LINK)
  expect(shown).toMatchObject({
    subject: sent.subject,
    senderName: composed(sent, sent.to, mailOfEnvironment().sign).from.name,
    replyTo: sent.replyTo,
  })
  expect(shown.html.replace('<base target="_blank">', "")).toBe(sent.html.replaceAll(` href="${sent.page}"`, ""))
}

test("unsaved words are shown from the draft, and publishing then sends that very mail", async () => {
  const forum = await draftForum()
  const { actor, eventId } = forum
  accepted(await saveBranding(actor, brandingInput.parse({ eventId, contactEmail: "desk@example.org" })))
  const { mail, notes } = accepted(await preview(forum, "Bob Ray", INVITATION))
  expect(notes).toEqual(["draft"])
  expect(mail).toMatchObject({ subject: WORDS.subject, to: "Bob Ray", replyTo: "desk@example.org" })
  expect(mail.html).toContain("We would &lt;i&gt;love&lt;/i&gt; to see you.")
  expect([await db().outboxMessage.count(), await db().personalLink.count()]).toEqual([0, 0])

  accepted(await saveInvitation(actor, { eventId, ...WORDS }))
  await forum.publish()
  expectSameMail(
    mail,
    (await deliver(NOW)).find(({ to }) => to === "bob@example.org"),
  )
})

test("the other settings leave the invitation's words alone", async () => {
  const { actor, eventId, event } = await draftForum()
  const { settings: stale } = await event()
  accepted(await saveInvitation(actor, { eventId, ...WORDS }))
  accepted(await saveNoticeSettings(actor, noticeSettingsInput.parse({ eventId, headsFirst: true })))
  accepted(await updateSettings(actor, eventId, stale))
  expect((await event()).settings.notices).toMatchObject({
    headsFirst: true,
    invitationSubject: WORDS.subject,
    invitationOpening: WORDS.opening,
  })
})

test("a message to selected people and a reminder arrive as they were shown", { tags: "ci" }, async () => {
  const forum = await answeredForum(NOW)
  const { actor, eventId } = forum
  const message = { title: "Parking", body: "Use the north gate.", wantsAnswer: false }
  const shown = accepted(await preview(forum, "Bob Ray", { kind: "message", ...message })).mail
  const strangers = Array.from({ length: 19_999 }, () => crypto.randomUUID())
  const audience = { participationIds: [await forum.idOf("Bob Ray"), ...strangers] }
  expect(accepted(await sendNotice(actor, noticeInput.parse({ eventId, audience, ...message }), NOW)).recipients).toBe(
    1,
  )
  expectSameMail(shown, (await deliver(NOW))[0])

  const reminder = { audience: "COMING", isPerPerson: true, daysBefore: 1, minute: 600, words: "Bring a mug." }
  const reminded = accepted(await preview(forum, "Bob Ray", { kind: "reminder", ...reminder })).mail
  accepted(await saveReminder(actor, reminderInput.parse({ eventId, ...reminder }), NOW))
  const thursday = new Date("2027-01-14T10:00Z")
  await sendDueReminders(thursday)
  expectSameMail(reminded, (await deliver(thursday))[0])
  expect(accepted(await preview(forum, "Di Fox", { kind: "reminder", ...reminder })).notes).toEqual(["outside"])
  expect(codeOf(await preview(forum, "Cy Dunn", { kind: "reminder", ...reminder }))).toBe("not_a_reader")
})

test("a preview begins with somebody who is still to be invited, and says who gets no mail", {
  tags: "ci",
}, async () => {
  const forum = await answeredForum(NOW)
  expect(accepted(await preview(forum, null, INVITATION)).mail.to).toBe("Di Fox")
  expect(accepted(await preview(forum, "Ed Gray", INVITATION)).notes).toEqual(["notByMail"])
  expect(codeOf(await preview({ ...forum, idOf: () => "another" }, "Another", INVITATION))).toBe("no_such_person")
})

test("a test is marked, has nobody's link, tells nobody, and is audited and remembered", { tags: "ci" }, async () => {
  const forum = await draftForum()
  const { actor, eventId } = forum
  await forum.publish()
  await db().outboxMessage.deleteMany()
  const receipts = await db().noticeRecipient.findMany({ orderBy: { id: "asc" } })
  expect((await previewSetupFor(actor, eventId)).testAddress).toBe("")
  accepted(await sendTest(forum))
  const [mail, ...others] = await deliver(NOW)
  expect(others).toEqual([])
  expect(mail).toMatchObject({ to: "me@example.org", subject: `[Test] ${WORDS.subject}`, page: undefined })
  const all = [mail.html, mail.text, ...mail.files.map(({ content }) => String(content))].join()
  expect(all).not.toMatch(PERSONAL_LINK)
  expect(all).not.toContain("{@")
  expect(mail.html).toContain(`/events/${eventId}/preview?person=${await forum.idOf("Ann Lee")}`)
  expect(await db().noticeRecipient.findMany({ orderBy: { id: "asc" } })).toEqual(receipts)
  expect(await db().auditEntry.findMany({ where: { action: "mail.test" } })).toMatchObject([
    { subjectTitle: "Ann Lee", after: { testAddress: "me@example.org" } },
  ])
  expect((await previewSetupFor(actor, eventId)).testAddress).toBe("me@example.org")
  expect((await previewSetupFor(await makeUser("other", "ADMINISTRATOR"), eventId)).testAddress).toBe("")
})

test("tests are limited by the hour, also when sent at once, and need a mail server", async () => {
  const forum = await draftForum()
  const outcomes = await Promise.all(Array.from({ length: MAILING_LIMITS.testsPerHour + 1 }, () => sendTest(forum)))
  expect(outcomes.filter(({ ok }) => !ok).map(codeOf)).toEqual(["too_many_tests"])
  const later = new Date(NOW.getTime() + 3_600_000)
  accepted(await sendTest(forum, later))
  vi.stubEnv("SMTP_URL", "")
  expect(codeOf(await sendTest(forum, later))).toBe("no_mail_server")
})

test("a sent mail is shown without its link, and only to those who send the event's notices", {
  tags: "ci",
}, async () => {
  const forum = await draftForum()
  const { actor, eventId } = forum
  await forum.publish()
  const [sent] = await deliver(NOW)
  const { id } = await db().outboxMessage.findFirstOrThrow({ where: { payload: { path: ["to"], equals: sent.to } } })
  expectSameMail(await sentMailFor(actor, eventId, id), sent)
  const clerk = await makeUser("clerk", "CLERK", { eventId })
  expect(await sentMailFor(clerk, eventId, id)).toBeNull()
  expect(codeOf(await preview({ ...forum, actor: clerk }, "Ann Lee", INVITATION))).toBe("not_allowed")
  expect(codeOf(await sendTest({ ...forum, actor: clerk }))).toBe("not_allowed")
  await db().outboxMessage.update({ where: { id }, data: { round: "" } })
  expect(await sentMailFor(actor, eventId, id)).toBeNull()
})

test("the demo's mailbox needs both of its settings, and shows links only to those who may issue them", {
  tags: "ci",
}, async () => {
  const forum = await draftForum()
  const asked = { search: "BOB@", page: 1, mail: "" }
  vi.stubEnv("HUIWU_DEMO", "1")
  expect(await mailboxFor(forum.actor, asked)).toBeNull()
  for (const [name, value] of Object.entries(DEMO_SETTINGS)) vi.stubEnv(name, value)
  await forum.publish()
  await drainOutbox(() => NOW, openChannel("mail", (await openChannels()).get("mail")))
  const { mails, opened } = await mailboxFor(forum.actor, asked)
  expect(mails).toMatchObject([{ name: "Bob Ray" }])
  expect(opened.mail.html).toContain(`href="https://events.invalid/p/${await forum.linkOf("Bob Ray")}"`)
  const clerk = await makeUser("clerk", "CLERK", { eventId: forum.eventId })
  expect(await mailboxFor(clerk, { ...asked, mail: opened.id })).toMatchObject({ mails: [], opened: null })
  vi.stubEnv("HUIWU_DEMO", "")
  expect(isDemo()).toBe(false)
})
