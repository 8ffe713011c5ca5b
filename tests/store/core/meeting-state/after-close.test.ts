// @module-tag long
import { randomUUID } from "node:crypto"
import { expect, test } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { leaveSpan, type PresenceScope, WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { answerFields } from "@/lib/core/presence/schema"
import { recordAbsence } from "@/lib/core/presence/store/record"
import { bookFor } from "@/lib/day/attendance/queries/book"
import { readRoll } from "@/lib/day/attendance/queries/roll"
import { minutesFor } from "@/lib/follow-up/minutes/queries/minutes"
import { db, inTransaction } from "@/lib/platform/db"
import { seatingPlanFor } from "@/lib/seating/queries/plan"
import { loadChangeForm } from "@/lib/workflows/late-change/queries/form"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { findingStream, forgetFindings } from "@/lib/workflows/readiness/queries/stream"
import { accepted, published } from "@/tests/store/workflows/publishing/flow"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { formFor } from "@/tests/support/late-change"

freshDatabase()

const DAY = "2027-01-13"
const wholeDay = leaveSpan("day", DAY, "Asia/Shanghai") as PresenceScope

/** A published session whose opening is planned until 10:30, and closes at 09:30. */
async function opening() {
  const session = await smallSession(randomUUID())
  await published(session)
  const { eventId, organiser, opening: meetingId, people } = session
  const input = { eventId, meetingId }
  const now = at(DAY, "12:00")
  const close = async () => accepted(await changeMeetingState(organiser, { ...input, to: "closed" }, at(DAY, "09:30")))
  const leave = async (name: string, scope: PresenceScope, time: string) => {
    const fields = answerFields.parse({ answer: "LEAVE", reason: "住院" })
    const absence = { eventId, participationId: people[name], scope, fields, approvedBy: "主任", needsApprover: false }
    return accepted(await inTransaction((tx) => recordAbsence(tx, organiser, absence, at(DAY, time))))
  }
  const awayAt = async (id: string) =>
    (await readRoll({ eventId, meetingId: id }, now))?.people.filter(({ away }) => away).map(({ name }) => name)
  const figures = async () => {
    forgetFindings(eventId)
    const page = await meetingPageFor(organiser, meetingId, "zh-CN", now)
    return {
      page: page?.lines.filter(({ area }) => area !== "notice").map(({ label, text }) => `${label} ${text}`),
      away: await awayAt(meetingId),
      book: (await bookFor(organiser, input, now))?.lines,
      minutes: (await minutesFor(organiser, meetingId, now))?.written.head,
      attending: (await seatingPlanFor(organiser, eventId, meetingId))?.attending,
    }
  }
  return { ...session, input, close, leave, awayAt, figures }
}

test.each([
  ["the whole event", WHOLE_EVENT],
  ["the day", wholeDay],
])("leave from %s that is entered after the close changes only the later meetings", async (_, scope) => {
  const { debate, close, leave, awayAt, figures } = await opening()
  await close()
  const before = await figures()
  await leave("王伟", scope, "09:40")
  expect(await figures()).toEqual(before)
  expect(await awayAt(debate)).toEqual(["王伟"])
})

test("leave from the day that ends after the close still holds for the closed meeting", async () => {
  const { debate, close, leave, awayAt, figures } = await opening()
  const { presenceId } = await leave("王伟", wholeDay, "08:00")
  await close()
  const before = await figures()
  expect(before.away).toEqual(["王伟"])
  await db().presence.update({ where: { id: presenceId }, data: { endedAt: at(DAY, "11:00") } })
  expect(await figures()).toEqual(before)
  expect(await awayAt(debate)).toEqual([])
})

test("an absence is excused afterwards by approved leave from exactly that meeting", async () => {
  const { input, close, leave, awayAt } = await opening()
  await close()
  await leave("王伟", { meetingId: input.meetingId, from: null, to: null }, "11:00")
  expect(await awayAt(input.meetingId)).toEqual(["王伟"])
})

test("the desk takes leave from a morning that is over, although leave from the event was entered after it", async () => {
  const { eventId, organiser, people, close, leave } = await opening()
  await close()
  await leave("王伟", WHOLE_EVENT, "11:00")
  const happened = { what: "leave", who: people.王伟, scope: `morning:${DAY}`, reason: "住院", approvedBy: "主任" }
  const form = await formFor(organiser, changeInput.parse({ eventId, happened }), at(DAY, "13:00"))
  expect(form.absence.isOnLeave).toBe(false)
})

test("the findings of a meeting end with its close, except those of the work that follows it", async () => {
  const { eventId, organiser, input, close, leave } = await opening()
  await leave("李龚", WHOLE_EVENT, "08:00")
  const task = { ...input, kind: "OTHER", area: "venue" }
  await db().task.createMany({
    data: [
      { ...task, title: "调试话筒", stage: "before" },
      { ...task, title: "清理会场", stage: "after" },
    ],
  })
  const found = async () => {
    const access = await eventFor(organiser, eventId)
    const { findings } = access ? await findingStream(access.event, db()) : { findings: [] }
    return findings.filter(({ meetingIds }) => meetingIds.join() === input.meetingId)
  }
  expect((await found()).filter(({ noun }) => noun !== "tasks")).not.toEqual([])
  await close()
  expect([...new Set((await found()).map(({ subject }) => subject))]).toEqual(["清理会场"])
})

test("neither the seats nor the desk offer to change a closed meeting, until it is opened again", async () => {
  const { eventId, organiser, input, close } = await opening()
  const now = at(DAY, "09:40")
  const offered = async () => [
    (await seatingPlanFor(organiser, eventId, input.meetingId))?.mayEdit,
    (await loadChangeForm(organiser, eventId, {}, now))?.places.meetings.some(({ id }) => id === input.meetingId),
  ]
  await close()
  expect(await offered()).toEqual([false, false])
  accepted(await changeMeetingState(organiser, { ...input, to: "reopened", reason: "座次有误" }, now))
  expect(await offered()).toEqual([true, true])
})
