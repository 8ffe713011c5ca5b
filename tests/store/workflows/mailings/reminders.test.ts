// @module-tag long
import { expect, test } from "vitest"
import { updateEvent } from "@/lib/core/events/store/update"
import { db } from "@/lib/platform/db"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { sharedPart } from "@/lib/workflows/by-hand/rules/shared"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { nextTime } from "@/lib/workflows/event-file/schema/file"
import { exportEvent } from "@/lib/workflows/event-file/store/export"
import { copyEvent, uploadEvent } from "@/lib/workflows/event-file/store/import"
import { remindersFor } from "@/lib/workflows/mailings/queries/reminders"
import { MAILING_LIMITS, reminderInput } from "@/lib/workflows/mailings/schema"
import { cancelReminder, saveReminder } from "@/lib/workflows/mailings/store/reminders"
import { erasePerson } from "@/lib/workflows/privacy/store/erase"
import { FRIDAY, NOW } from "@/tests/store/core/guest-list/conference"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { withMailAndClock } from "@/tests/store/workflows/registration/visitor"
import { freshDatabase } from "@/tests/support/database"
import { sendDueReminders } from "@/tests/support/reminders"
import { tellEverybody, waitingLines } from "@/tests/support/untold"
import { makeUser } from "@/tests/support/users"
import { answeredForum, deliver, draftForum } from "./forum"

freshDatabase({ forEachTest: true })
withMailAndClock()

/** The forum is on 14 and 15 January, in London. */
const at = (day: number, time = "10:00"): Date => new Date(`2027-01-${day}T${time}:00Z`)
const DAY_BEFORE = { audience: "COMING", isPerPerson: true, daysBefore: 1, minute: 600 }

const save = ({ actor, eventId }, fields = {}, now = NOW) =>
  saveReminder(actor, reminderInput.parse({ ...DAY_BEFORE, eventId, ...fields }), now)

async function runJob(now: Date) {
  await sendDueReminders(now)
  return deliver(now)
}
const readersAt = async (now: Date) => (await runJob(now)).map(({ to }) => to.split("@")[0]).sort()

test("each person who comes is reminded once, on the day before their own first day", async () => {
  const forum = await answeredForum(NOW)
  accepted(await save(forum, { words: "Bring <b>a mug</b>." }))
  expect(await runJob(at(13, "09:59"))).toEqual([])

  const [ann, ...others] = await runJob(at(13))
  expect(others).toEqual([])
  expect(ann).toMatchObject({ to: "ann@example.org", subject: expect.stringContaining("See you tomorrow, Thu 14 Jan") })
  expect(ann.text).toContain("Keynote")
  expect(ann.html).toContain("Bring &lt;b&gt;a mug&lt;/b&gt;.")
  const byHand = (await waitingLines(at(13))).filter(({ kind }) => kind === "upcoming")
  expect(byHand.map(({ name }) => name)).toEqual(["Ed Gray"])
  expect(await runJob(at(13, "10:05"))).toEqual([])

  // Ann has had it, although her first day is now Friday too.
  accepted(await forum.setCell("Ann Lee", "days", FRIDAY))
  const friday = (await runJob(at(14))).filter(({ subject }) => subject.includes("See you"))
  expect(friday).toMatchObject([{ to: "bob@example.org", subject: expect.stringContaining("tomorrow, Fri 15 Jan") }])
  expect(friday[0].text).toContain("Closing plenary")
  expect(friday[0].text).not.toContain("Keynote")
  expect((await remindersFor(forum.actor, forum.eventId, at(14))).reminders).toMatchObject([
    { state: "finished", told: 3 },
  ])
  expect((await waitingLines(at(14))).filter(({ kind }) => kind === "upcoming")).toEqual([])
})

test("a reminder at one time names each person's own day, and skips those who declined or wait", async () => {
  const forum = await answeredForum(NOW)
  accepted(await forum.addPeople("Name,Email\nFay Hill,fay@example.org"))
  await forum.publish()
  await forum.openForm({ places: 3 })
  accepted(await forum.answer("Fay Hill", {}))
  expect(
    await db().presence.count({
      where: { participationId: await forum.idOf("Fay Hill"), waitingSince: { not: null } },
    }),
  ).toBe(1)
  await deliver(NOW)
  accepted(await save(forum, { audience: "EXPECTED", isPerPerson: false }))
  const mails = await runJob(at(13))
  expect(mails.map(({ to, subject }) => `${to} ${/See you.*/.exec(subject)}`).sort()).toEqual([
    "ann@example.org See you tomorrow, Thu 14 Jan",
    "bob@example.org See you on Fri 15 Jan",
    "di@example.org See you tomorrow, Thu 14 Jan",
  ])
})

test("those who have not replied when it is sent are asked to", async () => {
  const forum = await answeredForum(NOW)
  accepted(await save(forum, { audience: "UNANSWERED", isPerPerson: false, daysBefore: 3 }))
  expect((await remindersFor(forum.actor, forum.eventId, NOW)).counts).toEqual({
    COMING: 3,
    EXPECTED: 4,
    UNANSWERED: 1,
  })
  accepted(await forum.setCell("Ed Gray", "reply", "NONE"))
  expect(await runJob(at(11))).toMatchObject([
    { to: "di@example.org", subject: expect.stringContaining("let us know") },
  ])
  const asked = async () => await db().handMessage.count({ where: { kind: "reminder" } })
  expect(await asked()).toBe(1)
})

test("people without a channel are listed by the session at which they are due, with one text for each group", async () => {
  const forum = await answeredForum(NOW)
  await db().person.updateMany({ data: { email: "" } })
  await tellEverybody(NOW)
  accepted(await save(forum, { isPerPerson: false }))
  expect(await runJob(at(13))).toEqual([])
  const { matters } = await untoldFor(forum.actor, at(13), forum.eventId)
  expect(matters.map(({ open }) => open.map(({ name }) => name))).toEqual([["Ann Lee", "Ed Gray"], ["Bob Ray"]])
  expect(sharedPart(matters[0], matters[0].open, "").words.body).toMatch(/Thu 14 Jan 09:30 at .*Hall/)
})

test("two servers send it once", async () => {
  const forum = await answeredForum(NOW)
  accepted(await save(forum, { isPerPerson: false }))
  await Promise.all([sendDueReminders(at(13)), sendDueReminders(at(13)), sendDueReminders(at(13))])
  expect(await readersAt(at(13))).toEqual(["ann", "bob"])
  expect(await db().auditEntry.count({ where: { action: "reminder.send" } })).toBe(1)
})

test.each([
  ["before anybody has begun", at(14, "08:00"), ["ann@example.org See you today, Thu 14 Jan"]],
  ["after the first day has begun", at(14, "12:00"), ["bob@example.org See you tomorrow, Fri 15 Jan"]],
  ["after the last session has begun", at(15, "11:30"), []],
  ["after the event", at(20), []],
])("a server that is back %s catches up with what is still true", async (_, now, expected) => {
  accepted(await save(await answeredForum(NOW)))
  expect((await runJob(now)).map(({ to, subject }) => `${to} ${/See you.*/.exec(subject)}`)).toEqual(expected)
})

test("it is worded from the published plan, and not from the draft", { tags: "ci" }, async () => {
  const forum = await answeredForum(NOW)
  accepted(await save(forum))
  await db().meeting.updateMany({ where: { title: "Keynote" }, data: { title: "Welcome talk" } })
  await db().event.update({ where: { id: forum.eventId }, data: { draftRevision: { increment: 1 } } })
  await forum.publish()
  await deliver(NOW)
  await db().meeting.updateMany({ where: { title: "Panel" }, data: { title: "Secret draft" } })
  const [{ text }] = await runJob(at(13))
  expect(text).toContain("Welcome talk")
  expect(text).not.toContain("Secret draft")
})

test("one that waits is replaced when its reader's session moves, and withdrawn when they decline", async () => {
  const forum = await answeredForum(NOW)
  accepted(await save(forum, { isPerPerson: false }))
  await sendDueReminders(at(13))
  const keynote = { where: { title: "Keynote" }, data: { startsAt: at(14, "09:10") } }
  await db().meeting.updateMany(keynote)
  await db().event.update({ where: { id: forum.eventId }, data: { draftRevision: { increment: 1 } } })
  await forum.publish()
  accepted(await forum.setCell("Bob Ray", "reply", "DECLINED"))
  const mails = (await runJob(at(13, "10:01"))).filter(({ subject }) => subject.includes("See you"))
  expect(mails).toMatchObject([{ to: "ann@example.org", text: expect.stringContaining("09:10") }])
  const byHand = (await waitingLines(at(13, "10:01"))).filter(({ kind }) => kind === "upcoming")
  expect(byHand).toMatchObject([{ name: "Ed Gray", words: { body: expect.stringContaining("09:10") } }])
  expect(await runJob(at(13, "10:05"))).toEqual([])
})

test("one that waits overnight no longer says tomorrow", async () => {
  accepted(await save(await answeredForum(NOW)))
  await sendDueReminders(at(13))
  expect(await runJob(at(14, "07:00"))).toMatchObject([{ subject: expect.stringContaining("See you today") }])
})

test("it waits for the first publication, and for that of moved days, with which it moves", async () => {
  const forum = await draftForum()
  const { actor, eventId } = forum
  accepted(await save(forum, { audience: "EXPECTED", isPerPerson: false, daysBefore: 2 }))
  expect(await runJob(at(12))).toEqual([])
  await forum.publish()
  await deliver(NOW)
  const moved = { title: "Forum", shortTitle: "", startsOn: "2027-01-13", endsOn: FRIDAY, zone: "Europe/London" }
  accepted(await editPlan(updateEvent)(actor, eventId, moved))
  expect((await remindersFor(actor, eventId, NOW)).reminders).toMatchObject([{ state: "held", at: at(11) }])
  expect(await runJob(at(11))).toEqual([])
  await forum.publish()
  await deliver(NOW)
  expect(await readersAt(at(11))).toEqual(["ann", "bob", "cy", "di"])
})

test("it can be changed and cancelled until it is sent", async () => {
  const forum = await answeredForum(NOW)
  const { actor, eventId } = forum
  const { id } = accepted(await save(forum, { isPerPerson: false, daysBefore: 3 }))
  const other = accepted(await save(forum, { isPerPerson: false, daysBefore: 3 }))
  accepted(await save(forum, { id, isPerPerson: false, daysBefore: 2 }))
  accepted(await cancelReminder(actor, { eventId, id: other.id }, NOW))
  expect(await readersAt(at(11))).toEqual([])
  expect(await readersAt(at(12))).toEqual(["ann", "bob"])
  expect(codeOf(await save(forum, { id }))).toBe("reminder_sent")
  expect(codeOf(await cancelReminder(actor, { eventId, id }, NOW))).toBe("reminder_sent")

  const halfSent = accepted(await save(forum))
  expect(await readersAt(at(13))).toEqual(["ann"])
  accepted(await cancelReminder(actor, { eventId, id: halfSent.id }, at(13)))
  expect(await readersAt(at(14))).toEqual([])
})

test("a time outside the event's run-up, one reminder too many, and strangers are refused", {
  tags: "ci",
}, async () => {
  const forum = await draftForum()
  const { eventId } = forum
  expect(codeOf(await save(forum, { daysBefore: 30 }))).toBe("reminder_past")
  expect(codeOf(await save(forum, { isPerPerson: false, daysBefore: -2 }))).toBe("reminder_after_event")
  expect(codeOf(await save({ eventId, actor: await makeUser("door", "DOOR", { eventId }) }))).toBe("not_allowed")
  const { id } = accepted(await save(forum))
  const copy = accepted(await copyEvent(forum.actor, { eventId, title: "Other", startsOn: "2028-01-13" }, NOW))
  expect(codeOf(await save({ ...forum, eventId: copy.eventId }, { id }))).toBe("no_such_reminder")
  for (let count = 1; count < MAILING_LIMITS.reminders; count++) accepted(await save(forum))
  expect(codeOf(await save(forum))).toBe("too_many_reminders")
})

test("a copy schedules it anew, and the event's file remembers who has had it", async () => {
  const forum = await answeredForum(NOW)
  const { actor, eventId } = forum
  accepted(await save(forum, { isPerPerson: false, words: "Bring a mug." }))
  await runJob(at(13))
  const copy = accepted(await copyEvent(actor, { eventId, title: "Next", startsOn: "2028-01-13" }, NOW))
  expect((await remindersFor(actor, copy.eventId, NOW)).reminders).toMatchObject([
    { state: "held", told: 0, words: "Bring a mug.", at: new Date("2028-01-12T10:00Z") },
  ])
  const { bytes } = await exportEvent(actor, eventId, { personalData: true, packed: false }, NOW)
  await db().event.delete({ where: { id: eventId } })
  const imported = accepted(await uploadEvent(actor, Buffer.from(bytes), nextTime.parse({}), NOW))
  expect((await remindersFor(actor, imported.eventId, NOW)).reminders).toMatchObject([{ state: "finished", told: 3 }])
})

test("an erased person leaves its words and gets nothing, and an archived event sends nothing", {
  tags: "ci",
}, async () => {
  const forum = await answeredForum(NOW)
  const { actor, eventId } = forum
  accepted(await save(forum, { isPerPerson: false, daysBefore: 2, words: "Ask Ann Lee." }))
  accepted(await save(forum, { isPerPerson: false }))
  accepted(await editPlan(erasePerson)(actor, { eventId, participationId: await forum.idOf("Ann Lee") }))
  await deliver(NOW)
  const mails = await runJob(at(12))
  expect(mails.map(({ to }) => to)).toEqual(["bob@example.org"])
  expect(mails[0].text).not.toContain("Ann Lee")
  await db().event.update({ where: { id: eventId }, data: { archivedAt: at(12) } })
  expect(await runJob(at(13))).toEqual([])
})
