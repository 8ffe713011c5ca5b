// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { NO_STATE } from "@/lib/core/meeting-state/schema"
import { moveMeetings } from "@/lib/core/meetings/store/move"
import { leaveFields } from "@/lib/core/presence/schema"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { loadOwnSheet } from "@/lib/session/tasks/queries/own-sheet"
import { loadTaskStates } from "@/lib/session/tasks/queries/task-states"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { linesOfPerson } from "@/lib/workflows/personal-page/queries"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { countUnpublished, listChanges } from "@/lib/workflows/review/queries/changes"
import { previewInput } from "@/lib/workflows/review/schema"
import { previewReview } from "@/lib/workflows/review/store/preview"
import { proposeVersion, publishDraft } from "@/lib/workflows/review/store/submit"
import { freshDatabase } from "@/tests/support/database"
import { remindOfTasks } from "@/tests/support/reminders"
import { allSchedules } from "@/tests/support/schedules"
import { type LateDesk, lateDesk, later, saidBy } from "../late-change/desk"
import { accepted, codeOf, NOW } from "../publishing/flow"
import { at } from "../publishing/session"

freshDatabase({ forEachTest: true })

let late: LateDesk
let eventId: string
let organiser: UserActor
beforeEach(async () => {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  vi.stubEnv("SMTP_URL", "smtp://127.0.0.1:1")
  late = await lateDesk()
  ;({ eventId, organiser } = late.session)
  await db().event.update({ where: { id: eventId }, data: { settings: { secondCheck: false } } })
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

const head = async () => (await eventFor(organiser, eventId)).event
const listed = async () => listChanges(await head(), NOW, "en")
const preview = async (choices = {}) =>
  accepted(await previewReview(organiser, previewInput.parse({ eventId, ...choices }), NOW, "zh-CN"))
const plan = async () => (await latestPublished(db(), eventId)).snapshot
const startOf = async (id) => (await plan()).meetings.find((meeting) => meeting.id === id).startsAt

async function publish(choices = {}, shown?: string) {
  const review = { ...previewInput.parse({ eventId, ...choices }), shown: shown ?? (await preview(choices)).shown }
  const { number } = await latestPublished(db(), eventId)
  return publishDraft(
    organiser,
    { eventId, draftRevision: (await head()).draftRevision, number: number + 1, answerBy: null, review },
    later(2),
  )
}

async function move(meetingId, from, to) {
  const { revision, roomId } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  const [start, end] = [from, to].map((time) => toMinutes(at("2027-01-13", time)))
  accepted(await moveMeetings(organiser, { eventId, moves: [{ meetingId, revision, roomId, from: start, to: end }] }))
}

/** Asks for leave on the phone, has it approved, and returns how to withdraw it. */
async function takeLeave(name) {
  const delegate = { kind: "delegate", eventId, participationId: late.idOf(name), name } as const
  accepted(await askLeave(delegate, leaveFields.parse({ scope: "event", reason: "因病" }), 1, later(1)))
  const { id } = await db().presence.findFirstOrThrow({
    where: { participationId: delegate.participationId, decision: "PENDING" },
  })
  accepted(await editPlan(decidePresence)(organiser, id, { decision: "APPROVED", note: "" }, later(1)))
  return async () => accepted(await editPlan(withdrawLeave)(delegate, id, later(2)))
}

const rowCounts = () =>
  Promise.all(
    [db().planVersion, db().outboxMessage, db().handMessage, db().task, db().lateChange, db().auditEntry].map((table) =>
      table.count(),
    ),
  )

test("lists a move with its author and its undo, and counts it for those who may see the event", {
  tags: "ci",
}, async () => {
  expect(await listed()).toEqual([])
  await move(late.session.debate, "15:00", "17:30")
  expect(await listed()).toMatchObject([
    {
      sentences: [expect.stringMatching(/代表团审议 on .* moves from .*14:30.* to .*15:00/)],
      byNames: [organiser.name],
      stepId: expect.any(String),
    },
  ])
  expect(await countUnpublished(late.session.clerk, eventId, NOW)).toEqual({ count: 1, isSubmitted: false })
  expect(await countUnpublished(late.session.outsider, eventId, NOW)).toBeNull()
  expect(codeOf(await previewReview(late.session.checker, previewInput.parse({ eventId }), NOW, "en"))).toBe(
    "not_allowed",
  )
})

test("a preview keeps nothing, and shows the messages that publishing then writes", async () => {
  await db().outboxMessage.updateMany({ data: { sentAt: NOW } })
  await db().event.update({
    where: { id: eventId },
    data: { settings: { secondCheck: false, notices: { invitations: true } } },
  })
  await move(late.session.debate, "15:00", "17:30")
  await takeLeave("赵四")
  const before = [await rowCounts(), await late.seats()]
  const { messages, shown } = await preview()
  expect([await rowCounts(), await late.seats()]).toEqual(before)
  const { _max } = await db().outboxMessage.aggregate({ _max: { number: true } })
  accepted(await publish({}, shown))
  await rewordOutbox(later(5))
  const sent = await db().outboxMessage.findMany({ where: { number: { gt: _max.number } } })
  expect(messages.channels).toEqual([{ channel: "mail", count: sent.length }])
  expect(sent.map(({ payload }) => payload.name)).toEqual(["李龚"])
  const mail = messages.texts.find(({ channel }) => channel === "mail")
  expect([mail.hasEntry, sent[0].payload.calendar?.cancelled]).toEqual([true, false])
  const { subject, text } = sent[0].payload
  expect([mail.subject, mail.text.replace(/http\S+/, "link")]).toEqual([subject, text.replace(/\{@\S+\}/, "link")])
  expect([messages.people, messages.byHandNames.toSorted()]).toEqual([3, ["周海燕", "王伟"]])
})

test("publishes nothing when the office has approved leave since the preview", async () => {
  await move(late.session.debate, "15:00", "17:30")
  const { shown } = await preview()
  await takeLeave("赵四")
  const before = await rowCounts()
  expect(codeOf(await publish({}, shown))).toBe("draft_changed")
  expect(await rowCounts()).toEqual(before)
})

test("an absence goes out alone with its successor and its cards, and the held move stays in the draft", async () => {
  const { opening } = late.session
  await move(opening, "09:00", "11:00")
  await takeLeave("李龚")
  expect((await listed()).map(({ key }) => key)).toEqual([`place:${opening}`, `absence:${late.idOf("李龚")}`])
  const held = [`place:${opening}`]
  const [{ key, answers }] = (await preview({ held })).followUps
  expect(answers.flatMap(({ lines }) => lines).filter(({ choice }) => choice)).toMatchObject([
    { key: `CHAIR ${opening}`, tone: "open" },
  ])
  accepted(await publish({ held, decisions: { [key]: { answers: late.chairedBy("张三") } } }))

  const { meetings, seating } = await plan()
  expect(meetings.find(({ id }) => id === opening)).toMatchObject({
    chair: [late.idOf("张三")],
    startsAt: at("2027-01-13", "08:30").toISOString(),
  })
  expect(seating[0].seats.map(({ participationId }) => participationId)).not.toContain(late.idOf("李龚"))
  expect(await db().task.count({ where: { oneOff: true, ownerId: late.idOf("周海燕") } })).toBe(1)
  expect(await listed()).toMatchObject([{ key: held[0], wasHeld: true }])
  accepted(await publish())
  expect([await startOf(opening), await listed()]).toEqual([at("2027-01-13", "09:00").toISOString(), []])
})

test("a problem stops the version that changes its meeting, and no other", async () => {
  const { opening, debate } = late.session
  const nextYear = { startsAt: at("2028-01-13", "08:30"), endsAt: at("2028-01-13", "10:30") }
  await db().meeting.update({ where: { id: opening }, data: nextYear })
  await move(debate, "15:00", "17:30")
  expect(await preview()).toMatchObject({ blockers: [expect.stringContaining("2028-01-13")], messages: null })
  expect(codeOf(await publish())).toBe("not_ready")
  accepted(await publish({ held: [`place:${opening}`] }))
  expect(await startOf(opening)).toBe(at("2027-01-13", "08:30").toISOString())
})

test("points out a time in the remarks of a moved meeting", async () => {
  const { debate } = late.session
  await db().meeting.update({ where: { id: debate }, data: { note: "请于14:15前入场，提前10分钟签到" } })
  await move(debate, "15:00", "17:30")
  expect(saidBy((await preview()).followUps[0], "meetings.remarks")).toEqual([expect.stringContaining("14:15")])
})

test("refuses to publish when everything is held back", async () => {
  await move(late.session.debate, "15:00", "17:30")
  expect(codeOf(await publish({ held: [`place:${late.session.debate}`] }, "any"))).toBe("all_held_back")
})

test("leave that is withdrawn before the review leaves nothing to publish", async () => {
  const seats = await late.seats()
  await (await takeLeave("赵四"))()
  expect([await listed(), await late.seats()]).toEqual([[], seats])
})

test("a return on the phone gives the owner of the printed cards a task", async () => {
  const seats = await late.seats()
  const withdraw = await takeLeave("赵四")
  accepted(await publish())
  await db().task.updateMany({ where: { oneOff: true }, data: { status: "DONE" } })
  await withdraw()
  expect(await listed()).toMatchObject([{ key: `return:${late.idOf("赵四")}`, isAnswer: true }])
  const offered = async () => (await waitingFor(organiser, later(3))).filter(({ code }) => code === "comes_after_all")
  expect(await offered()).toHaveLength(1)
  accepted(await publish())
  expect([await late.seats(), await offered()]).toEqual([seats, []])
  expect(await db().task.findMany({ where: { oneOff: true, status: "OPEN" } })).toMatchObject([
    { ownerId: late.idOf("周海燕") },
  ])
})

test("the owner of a task hears a meeting's new time only when it is published", async () => {
  const { opening, debate } = late.session
  const participationId = late.idOf("周海燕")
  await db().task.updateMany({
    where: { kind: "MATERIALS" },
    data: { dueAt: at("2027-01-13", "08:00"), leadMinutes: 30, assignedAt: NOW },
  })
  await remindOfTasks(NOW)
  const heard = async () => {
    await remindOfTasks(NOW)
    const sheet = await loadOwnSheet({ kind: "delegate", eventId, participationId, name: "周海燕" })
    const { id, dueAt, meetingStart } = sheet.find(({ kind }) => kind === "MATERIALS")
    const reader = { eventId, participationId, now: toMinutes(NOW), meetings: [], stateOf: () => NO_STATE }
    const onHome = (await linesOfPerson(reader, ["tasks"])).find(({ work }) => work?.id === id)
    expect(onHome.at).toBe(toMinutes(new Date(dueAt)))
    return [new Date(dueAt), meetingStart, await db().handMessage.count({ where: { participationId, kind: "task" } })]
  }
  const before = await heard()
  await move(opening, "09:00", "11:00")
  await move(debate, "15:00", "17:30")
  accepted(await publish({ held: [`place:${opening}`] }))
  expect(await heard()).toEqual(before)
  accepted(await publish())
  expect(await heard()).toEqual([at("2027-01-13", "08:30"), at("2027-01-13", "09:00"), before[2] + 1])
})

test("a task that nobody has heard of yet is announced with the deadline of the published time", async () => {
  const given = { dueAt: at("2027-01-13", "08:00"), leadMinutes: 30, assignedAt: later(1) }
  await db().task.updateMany({ where: { kind: "MATERIALS" }, data: given })
  await move(late.session.opening, "09:00", "11:00")
  const states = [...(await loadTaskStates(db(), eventId)).values()]
  expect(states.find(({ kind }) => kind === "MATERIALS").dueAt).toBe(given.dueAt.toISOString())
})

test("a new name of a building is published, and is no move for anybody", async () => {
  await db().venue.updateMany({ data: { name: "会议中心" } })
  expect((await listed()).map(({ sentences }) => sentences)).toEqual(
    Array(2).fill([expect.stringContaining("is now called 会议中心")]),
  )
  expect(accepted(await publish())).toMatchObject({ affected: 0, mails: 0 })
  const entries = (await allSchedules()).get(late.idOf("王伟"))
  expect(entries).toMatchObject(Array(2).fill({ venue: "会议中心", sequence: 1 }))
})

test("asks who chairs for a delegation's head who has no seat to give up", async () => {
  const { debate } = late.session
  await db().participation.update({ where: { id: late.idOf("王伟") }, data: { duty: "团长" } })
  await db().meetingScope.create({ data: { meetingId: debate, role: "CHAIR", kind: "HEADS", position: 1 } })
  accepted(await publish())
  await takeLeave("王伟")
  const [{ key, answers }] = (await preview()).followUps
  expect(answers.flatMap(({ lines }) => lines).map((line) => line.key)).toContain(`CHAIR ${debate}`)
  accepted(await publish({ decisions: { [key]: { answers: { [`meetings:CHAIR ${debate}`]: late.idOf("李龚") } } } }))
  expect((await plan()).meetings.find(({ id }) => id === debate).chair).toContain(late.idOf("李龚"))
})

test("with a second person's check, a part of the draft is submitted, or published ahead where the event allows it", {
  tags: "ci",
}, async () => {
  const { opening, debate } = late.session
  const setCheck = (checkAfterwards) =>
    db().event.update({ where: { id: eventId }, data: { settings: { secondCheck: true, checkAfterwards } } })
  await setCheck(false)
  await move(opening, "09:00", "11:00")
  await move(debate, "15:00", "17:30")
  const choices = previewInput.parse({ eventId, held: [`place:${opening}`] })
  const review = { ...choices, shown: (await preview(choices)).shown }
  const { versionId } = accepted(await proposeVersion(organiser, eventId, "", NOW, undefined, review))
  expect((await listChanges(await head(), NOW, "en", versionId)).map(({ key }) => key)).toEqual([`place:${debate}`])
  const ahead = {
    eventId,
    draftRevision: (await head()).draftRevision,
    number: 2,
    answerBy: null,
    review,
    ahead: "即将开会",
  }
  expect(codeOf(await publishDraft(organiser, ahead, NOW))).toBe("check_comes_first")
  await setCheck(true)
  accepted(await publishDraft(organiser, ahead, NOW))
  expect(await db().planVersion.findFirst({ where: { number: 2 } })).toMatchObject({
    urgent: true,
    note: "即将开会",
    checkedAt: null,
  })
  expect(await startOf(opening)).toBe(at("2027-01-13", "08:30").toISOString())
})

test("a change that is made while a version waits for its check joins that version", async () => {
  const { opening, debate } = late.session
  await db().event.update({ where: { id: eventId }, data: { settings: { secondCheck: true } } })
  await move(opening, "09:00", "11:00")
  accepted(await proposeVersion(organiser, eventId, "", NOW))
  await move(debate, "15:00", "17:30")
  expect(Object.fromEntries((await listed()).map(({ key, isSubmitted }) => [key, isSubmitted]))).toEqual({
    [`place:${opening}`]: true,
    [`place:${debate}`]: false,
  })
  const words = async (choices) => JSON.stringify((await preview(choices)).messages.texts)
  expect(await words({ ofSubmitted: true })).not.toContain("15:00")
  expect(await words({})).toContain("15:00")
  const review = { ...previewInput.parse({ eventId }), shown: (await preview()).shown }
  const { versionId } = accepted(await proposeVersion(organiser, eventId, "", NOW, undefined, review))
  expect(await listChanges(await head(), NOW, "en", versionId)).toHaveLength(2)
  expect(await db().planVersion.count({ where: { status: "PROPOSED" } })).toBe(1)
})
