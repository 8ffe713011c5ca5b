// @module-tag long
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { decidePresence } from "@/lib/core/leave/store/decide"
import { recordReturn } from "@/lib/core/leave/store/periods"
import { askLeave, withdrawLeave } from "@/lib/core/leave/store/request"
import { moveMeetings } from "@/lib/core/meetings/store/move"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { leaveFields } from "@/lib/core/presence/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { applyMoves } from "@/lib/seating/store/move"
import { loadNoticeChanges } from "@/lib/session/itineraries/queries/notice-changes"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { loadChangeForm } from "@/lib/workflows/late-change/queries/form"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { listChanges } from "@/lib/workflows/review/queries/changes"
import { previewInput } from "@/lib/workflows/review/schema"
import { previewReview } from "@/lib/workflows/review/store/preview"
import { proposeVersion, publishDraft } from "@/lib/workflows/review/store/submit"
import { calendarOf } from "@/lib/workflows/today/queries/calendar"
import { saidBy } from "@/tests/store/workflows/late-change/desk"
import { freshDatabase } from "@/tests/support/database"
import { formFor, reviewChange, undoAndReview } from "@/tests/support/late-change"
import { makeUser } from "@/tests/support/users"
import { type LateDesk, lateDesk, later } from "../late-change/desk"
import { accepted, NOW } from "../publishing/flow"
import { at } from "../publishing/session"

// Somebody has moved a meeting in the draft, and nobody is to know yet.

freshDatabase({ forEachTest: true })

let late: LateDesk
beforeEach(async () => {
  vi.spyOn(clock, "now").mockReturnValue(later(5))
  late = await lateDesk()
  await db().event.update({ where: { id: late.session.eventId }, data: { settings: { secondCheck: false } } })
})
afterEach(() => void vi.restoreAllMocks())

const minute = (time) => toMinutes(at("2027-01-13", time))
const head = async () => (await eventFor(late.session.organiser, late.session.eventId)).event
const plan = async () => (await latestPublished(db(), late.session.eventId)).snapshot
const publishedAs = async (id) => (await plan()).meetings.find((meeting) => meeting.id === id)

async function draftMove(meetingId, from, to, room?) {
  const { eventId, organiser } = late.session
  const { revision, roomId } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  const moves = [{ meetingId, revision, roomId: room ?? roomId, from: minute(from), to: minute(to) }]
  accepted(await editPlan(moveMeetings)(organiser, { eventId, moves }))
}

async function publish(held: string[] = []) {
  const { eventId, organiser } = late.session
  const choices = previewInput.parse({ eventId, held })
  const { shown, blockers } = accepted(await previewReview(organiser, choices, later(6), "zh-CN"))
  expect(blockers).toEqual([])
  const number = (await latestPublished(db(), eventId)).number + 1
  const input = { eventId, draftRevision: (await head()).draftRevision, number, answerBy: null }
  accepted(await publishDraft(organiser, { ...input, review: { ...choices, shown } }, later(6)))
}

const giveLeave = async (name, answers = {}) =>
  accepted(
    await late.confirm(
      late.asked(
        { what: "leave", who: late.idOf(name), scope: "event", reason: "住院", approvedBy: "主任" },
        { answers },
      ),
    ),
  )

async function comeBack(name) {
  const participationId = late.idOf(name)
  const { id } = await db().presence.findFirstOrThrow({ where: { participationId, decision: "APPROVED" } })
  const delegate = { kind: "delegate", eventId: late.session.eventId, participationId, name } as const
  accepted(await editPlan(withdrawLeave)(delegate, id, later(6)))
}

async function newRoom() {
  const { venueId } = await db().room.findFirstOrThrow()
  return (await db().room.create({ data: { venueId, name: "贵宾室", layouts: [{ name: "回形", capacity: 80 }] } })).id
}

test("a late change of the room starts from the published time, and says that it replaces the draft's", async () => {
  const { debate, eventId, organiser } = late.session
  const { startsAt, endsAt } = await publishedAs(debate)
  await draftMove(debate, "19:00", "19:45")
  const { places } = await loadChangeForm(organiser, eventId, {}, NOW)
  expect(places.meetings.find(({ id }) => id === debate).startsAt).toBe(startsAt)
  const roomId = await newRoom()
  const from = new Date(startsAt).toLocaleTimeString("en-GB", { timeZone: "Asia/Shanghai", timeStyle: "short" })
  const input = late.asked({ what: "time", meetingId: debate, day: "2027-01-13", from, roomId })
  const { lines } = await late.desk(input)
  expect(lines.places[0].was.from).toBe(toMinutes(new Date(startsAt)))
  expect(JSON.stringify((await formFor(organiser, input, NOW)).moves.warnings)).toMatch(/19:00.*尚未发布/)
  accepted(await late.confirm(input))
  expect(await publishedAs(debate)).toMatchObject({ startsAt, endsAt, roomId })
})

test("a conflict with a time that is only in the draft does not stop a successor", async () => {
  const { opening, debate } = late.session
  const guest = { meetingId: debate, role: "ATTEND", kind: "PERSON", participationId: late.idOf("张三"), position: 9 }
  await db().meetingScope.deleteMany({ where: { meetingId: debate } })
  await db().meetingScope.createMany({
    data: [guest, { ...guest, role: "CHAIR", participationId: late.idOf("王伟"), position: 10 }],
  })
  await publish()
  await draftMove(debate, "09:00", "10:00")
  await giveLeave("王伟", { [`meetings:CHAIR ${debate}`]: late.idOf("张三") })
  expect((await publishedAs(debate)).chair).toEqual([late.idOf("张三")])
  expect((await publishedAs(opening)).away).toHaveLength(1)
})

test("a return is published with its seat, without the new room of its meeting", async () => {
  const { opening } = late.session
  const { roomId } = await publishedAs(opening)
  const seatOf = async () => (await plan()).seating[0].seats.find((seat) => seat.participationId === late.idOf("赵四"))
  const seat = await seatOf()
  await giveLeave("赵四")
  await draftMove(opening, "08:30", "11:00", await newRoom())
  await comeBack("赵四")
  const keys = (await listChanges(await head(), later(6), "en")).map(({ key }) => key)
  expect(keys).toEqual([`place:${opening}`, `return:${late.idOf("赵四")}`])
  await publish([`place:${opening}`])
  expect([(await publishedAs(opening)).roomId, await seatOf()]).toEqual([roomId, seat])
})

test("a head who comes back chairs alone again", async () => {
  const { debate } = late.session
  await db().participation.update({ where: { id: late.idOf("王伟") }, data: { duty: "团长" } })
  await db().meetingScope.create({ data: { meetingId: debate, role: "CHAIR", kind: "HEADS", position: 1 } })
  await publish()
  await giveLeave("王伟", { [`meetings:CHAIR ${debate}`]: late.idOf("李龚") })
  expect((await publishedAs(debate)).chair).toContain(late.idOf("李龚"))
  await comeBack("王伟")
  await publish()
  expect((await publishedAs(debate)).chair).toEqual([late.idOf("王伟")])
})

test("a late change that replaces a submitted return takes all of it along", async () => {
  const { eventId, organiser, checker, opening, debate } = late.session
  await db().participation.update({ where: { id: late.idOf("王伟") }, data: { duty: "团长" } })
  await db().meetingScope.create({ data: { meetingId: debate, role: "CHAIR", kind: "HEADS", position: 1 } })
  await publish()
  await giveLeave("王伟", { [`meetings:CHAIR ${debate}`]: late.idOf("李龚") })
  await db().event.update({ where: { id: eventId }, data: { settings: { secondCheck: true } } })
  await comeBack("王伟")
  accepted(await proposeVersion(organiser, eventId, "", later(6)))
  const moved = late.asked({ what: "time", meetingId: opening, day: "2027-01-13", from: "09:00" })
  accepted(await confirmUrgent(checker, accepted(await late.confirm(moved)).versionId, later(7)))
  expect((await publishedAs(debate)).chair).toEqual([late.idOf("王伟")])
})

test("a return is published while another absence is held back", async () => {
  const { eventId, organiser } = late.session
  await giveLeave("赵四")
  const other = { kind: "delegate", eventId, participationId: late.idOf("张三"), name: "张三" } as const
  accepted(await askLeave(other, leaveFields.parse({ scope: "event", reason: "因病" }), 2, later(6)))
  const { id } = await db().presence.findFirstOrThrow({ where: { decision: "PENDING" } })
  accepted(await editPlan(decidePresence)(organiser, id, { decision: "APPROVED", note: "" }, later(6)))
  await comeBack("赵四")
  await publish([`absence:${late.idOf("张三")}`])
  expect((await plan()).seating[0].seats.map(({ participationId }) => participationId)).toContain(late.idOf("赵四"))
})

test("door staff see the published time on their first page, and planners the draft", async () => {
  const { debate, eventId, organiser } = late.session
  const door = await makeUser("门岗", "DOOR")
  await db().eventMember.create({ data: { eventId, userId: door.id } })
  const { startsAt } = await publishedAs(debate)
  await draftMove(debate, "19:00", "19:45")
  const startFor = async (actor) =>
    (await calendarOf(actor, { from: minute("00:00"), to: minute("23:59") })).find(({ id }) => id === debate).from
  expect([await startFor(door), await startFor(organiser)]).toEqual([toMinutes(new Date(startsAt)), minute("19:00")])
})

test("a notice of changes lists those of its own version, for its receiver only", async () => {
  await draftMove(late.session.debate, "15:00", "17:30")
  await publish()
  await draftMove(late.session.debate, "19:00", "19:45")
  const participationId = late.idOf("王伟")
  const [first, second] = await db().noticeRecipient.findMany({ where: { participationId }, orderBy: { id: "asc" } })
  expect(await loadNoticeChanges({ participationId }, first.id)).toEqual([])
  expect(await loadNoticeChanges({ participationId }, second.id)).toMatchObject([{ code: "time_changed" }])
  expect(await loadNoticeChanges({ participationId: late.idOf("李龚") }, second.id)).toEqual([])
})

const publishedSeats = async () => {
  const { seating, people } = (await latestPublished(db(), late.session.eventId)).snapshot
  const nameOf = (id: string) => people.find((person) => person.id === id).name
  return Object.fromEntries(seating[0].seats.map(({ participationId, seatId }) => [nameOf(participationId), seatId]))
}

async function draftSeat(name: string, to: string): Promise<void> {
  const { organiser, eventId, planId } = late.session
  const moves = [{ participationId: late.idOf(name), from: (await late.seats())[name], to, reason: null }]
  accepted(await editPlan(applyMoves)(organiser, { eventId, planId, moves }))
}

test("a dropout and its undo publish no seat that somebody has changed in the draft", async () => {
  const { organiser, eventId } = late.session
  const { 王伟: _, ...others } = await publishedSeats()
  const before = await publishedSeats()
  await draftSeat("赵四", "0/1/3")
  const leave = { what: "leave", who: late.idOf("王伟"), scope: "event", reason: "住院", approvedBy: "主任" }
  const { changeId } = accepted(await late.confirm(late.asked(leave)))
  expect(await publishedSeats()).toEqual(others)
  accepted(await undoAndReview(organiser, { eventId, changeId }, later(7)))
  expect([await publishedSeats(), (await late.seats()).赵四]).toEqual([before, "0/1/3"])
})

test("a newcomer's seat that is free only in the draft goes out with that edit, or not at all", async () => {
  const { organiser, eventId, planId } = late.session
  const before = await publishedSeats()
  await draftSeat("赵四", "0/1/3")
  const joins = late.asked({ what: "joins", name: "孙立", category: "DEPUTY" })
  const { changeId } = accepted(await late.confirm(joins, { publish: false }))
  const { id: participationId } = await db().participation.findFirstOrThrow({
    where: { eventId, person: { name: "孙立" } },
  })
  const moves = [{ participationId, from: null, to: before.赵四, reason: null }]
  accepted(await editPlan(applyMoves)(organiser, { eventId, planId, moves }))
  const { event } = await eventFor(organiser, eventId)
  const [change, ...others] = await listChanges(event, later(6), "zh-CN")
  expect([change.changeIds, change.sentences.join(), others]).toEqual([[changeId], expect.stringContaining("座次"), []])
})

test("a time that is corrected before its review leaves one change, from the published time", async () => {
  const { debate, eventId, organiser } = late.session
  const { startsAt } = await publishedAs(debate)
  for (const from of ["03:00", "15:00"])
    accepted(
      await late.confirm(late.asked({ what: "time", meetingId: debate, day: "2027-01-13", from }), { publish: false }),
    )
  const [standing, ...others] = (await changesOf(organiser, eventId)).changes.filter(({ undoneAt }) => !undoneAt)
  expect([standing.record.places[0].was.from, others]).toEqual([toMinutes(new Date(startsAt)), []])
  expect(await waitingFor(organiser, NOW)).toContainEqual(
    expect.objectContaining({ code: "change_to_review", id: standing.id }),
  )
})

test("a name that is corrected on the list reaches the agenda with its version", async () => {
  const { opening, eventId, organiser } = late.session
  const { id } = await db().agendaItem.create({
    data: { meetingId: opening, position: 0, title: "报告", speaker: "王伟" },
  })
  accepted(await editPlan(updateParticipant)(organiser, { eventId, id: late.idOf("王伟"), patch: { name: "王玮" } }))
  const { draftRevision } = await db().event.findUniqueOrThrow({ where: { id: eventId } })
  const number = (await latestPublished(db(), eventId)).number + 1
  accepted(await publishDraft(organiser, { eventId, draftRevision, number, answerBy: null }, later(6)))
  expect(await db().agendaItem.findUnique({ where: { id } })).toMatchObject({ speaker: "王玮" })
  expect((await publishedAs(opening)).agenda).toMatchObject([{ speaker: "王玮" }])
})

test.each(["form", "phone"])(
  "leave by %s asks who chairs a meeting that it covers only at its published time",
  async (way) => {
    const { debate, eventId, organiser } = late.session
    const chair = { meetingId: debate, role: "CHAIR", kind: "PERSON", participationId: late.idOf("王伟"), position: 9 }
    await db().meetingScope.create({ data: chair })
    const { draftRevision } = await db().event.findUniqueOrThrow({ where: { id: eventId } })
    accepted(await publishDraft(organiser, { eventId, draftRevision, number: 2, answerBy: null }, later(5)))
    await draftMove(debate, "11:00", "11:45")
    const scope = "afternoon:2027-01-13"
    if (way === "form") {
      const leave = { what: "leave", who: chair.participationId, scope, reason: "住院", approvedBy: "主任" }
      accepted(await late.confirm(late.asked(leave), { publish: false }))
    } else {
      const delegate = { kind: "delegate", eventId, participationId: chair.participationId, name: "王伟" }
      accepted(await editPlan(askLeave)(delegate, leaveFields.parse({ scope, reason: "住院" }), 2, later(5)))
      const { id } = await db().presence.findFirstOrThrow({ where: { participationId: chair.participationId } })
      accepted(await editPlan(decidePresence)(organiser, id, { decision: "APPROVED", note: "" }, later(5)))
    }
    const asked = previewInput.parse({ eventId, held: [`place:${debate}`] })
    const { followUps } = accepted(await previewReview(organiser, asked, later(6), "zh-CN"))
    expect(followUps.flatMap((lines) => saidBy(lines, "meetings.roles"))).toEqual([
      expect.stringContaining("请指定接替人员"),
    ])
  },
)

test("a lost room keeps the published time of a meeting, and an undo before publication restores the draft's", async () => {
  const { debate, eventId, organiser } = late.session
  const { startsAt, roomId } = await publishedAs(debate)
  await newRoom()
  await draftMove(debate, "11:00", "11:45")
  const place = () =>
    db().meeting.findUniqueOrThrow({ where: { id: debate }, select: { startsAt: true, roomId: true } })
  const drafted = await place()
  const { changeId } = accepted(
    await late.confirm(late.asked({ what: "hall", roomId, scope: "event" }), { publish: false }),
  )
  expect(await place()).toEqual({ startsAt: new Date(startsAt), roomId: expect.not.stringContaining(roomId) })
  accepted(await undoAndReview(organiser, { eventId, changeId }, later(7)))
  expect(await place()).toEqual(drafted)
})

test("a time that is free only in the draft is warned of, and ticks nothing of the draft", async () => {
  const { opening, debate, eventId, organiser } = late.session
  await draftMove(debate, "19:00", "19:45")
  const input = late.asked({ what: "time", meetingId: opening, day: "2027-01-13", from: "14:00" })
  expect(JSON.stringify((await formFor(organiser, input, NOW)).moves.warnings)).toMatch(/须先解决.*代表团审议/)
  expect((await late.confirm(input)).refusal.code).toBe("all_held_back")
  expect((await latestPublished(db(), eventId)).number).toBe(1)
})

test("a return goes out without the seats that somebody has changed in the draft", async () => {
  const { organiser, eventId } = late.session
  const before = await publishedSeats()
  const who = late.idOf("王伟")
  accepted(await late.confirm(late.asked({ what: "leave", who, scope: "event", reason: "住院", approvedBy: "主任" })))
  await draftSeat("赵四", "0/1/3")
  const { id } = await db().presence.findFirstOrThrow({ where: { participationId: who } })
  accepted(await editPlan(recordReturn)(organiser, { eventId, id }, later(6)))
  accepted(await reviewChange(organiser, { eventId, changeId: who }, later(7)))
  expect(await publishedSeats()).toEqual(before)
})

test("leave that covers a meeting only at the draft's time publishes no move, nor does the next late change", async () => {
  const { opening } = late.session
  const { startsAt } = await publishedAs(opening)
  await draftMove(opening, "19:00", "21:00")
  for (const name of ["王伟", "赵四"]) {
    const leave = {
      what: "leave",
      who: late.idOf(name),
      scope: "afternoon:2027-01-13",
      reason: "住院",
      approvedBy: "主任",
    }
    accepted(await late.confirm(late.asked(leave)))
    expect(await publishedAs(opening)).toMatchObject({ startsAt })
    expect(await publishedSeats()).toHaveProperty(name)
  }
})
