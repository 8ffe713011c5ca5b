// @module-tag long
import { beforeEach, expect, it } from "vitest"
import { eventFor } from "@/lib/core/events/queries/access"
import { runContent } from "@/lib/day/run-sheet/schema"
import { electionSetup } from "@/lib/day/votes/schema/election"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { changesSince } from "@/lib/session/itineraries/queries/changes-since"
import { ownPart } from "@/lib/session/itineraries/queries/own"
import { changeWords } from "@/lib/session/itineraries/rules/change-words"
import { lettersFor } from "@/lib/session/letters/queries"
import { editLetterInput } from "@/lib/session/letters/schema"
import { draftLetter, editLetter, sendLetter, signLetter } from "@/lib/session/letters/store/letters"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { changeToCheck } from "@/lib/workflows/late-change/queries/to-check"
import { wayBack } from "@/lib/workflows/late-change/rules/record"
import type { ChangeInput } from "@/lib/workflows/late-change/schema"
import { staffRound } from "@/lib/workflows/publishing/rules/staff-news"
import { confirmUrgent } from "@/lib/workflows/publishing/store/publish"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { letterAsShown } from "@/tests/store/core/notices/signed-letter"
import { freshDatabase } from "@/tests/support/database"
import { undoAndReview } from "@/tests/support/late-change"
import { accepted, NOW, published } from "../publishing/flow"
import { at } from "../publishing/session"
import { namesConcernedBy } from "./concerned"
import { type LateDesk, lateDesk, later, saidBy } from "./desk"

freshDatabase()

let late: LateDesk
let session: LateDesk["session"]
let eventId: string
beforeEach(async () => {
  late = await lateDesk()
  session = late.session
  eventId = session.eventId
})

const idOf = (name: string): string => late.idOf(name)
const nameOf = (id: string | null) => Object.keys(session.people).find((name) => idOf(name) === id)
const leave = (name: string, more: object = {}) =>
  late.asked({ what: "leave", who: idOf(name), scope: "event", reason: "住院", approvedBy: "李秋实", ...more })
const undo = async (changeId: string) =>
  accepted(await undoAndReview(session.organiser, { eventId, changeId }, later(9)))

async function addPerson(name: string, category: "STAFF" | "OBSERVER", post = ""): Promise<void> {
  const person = await db().person.create({ data: { name, post, email: "somebody@example.cn" } })
  session.people[name] = (await db().participation.create({ data: { eventId, personId: person.id, category } })).id
}

/** Publishes a version. Returns who got its notice, and the number of mails. With the staff who hear of it, they are as many as the checker was promised. */
async function publishAndRead(versionId: string | null) {
  const promised = (await changeToCheck(session.checker, eventId))?.told
  const { mails } = accepted(await confirmUrgent(session.checker, versionId ?? "", later(10)))
  const names = await namesConcernedBy({ id: versionId })
  const staff = await db().heardFact.findMany({ where: { round: staffRound(versionId) } })
  const told = new Set([...names, ...staff.map(({ participationId }) => nameOf(participationId))])
  expect(told.size).toBe(promised)
  return { mails, names }
}

/** Confirms and publishes a change, which has to tell exactly as many people as its preview promised. */
async function carryOut(input: ChangeInput) {
  const { lines } = await late.desk(input)
  const { changeId, versionId } = accepted(await late.confirm(input))
  const { names, mails } = await publishAndRead(versionId)
  expect(names).toHaveLength(lines.told.count)
  return { lines, changeId, mails, told: names }
}

/** What somebody's own page says of the opening, and what it says has changed since the first version. */
async function pageOf(participationId: string) {
  const delegate = { kind: "delegate", participationId, eventId, name: "" } as const
  const part = await ownPart(delegate)
  const changes = part ? await changesSince(delegate, part, 1) : []
  return {
    role: part?.entries.find(({ meetingId }) => meetingId === session.opening)?.role,
    news: changes.map((change) => changeWords(change, wordsFor("zh-CN", "changes"), "Asia/Shanghai", "zh-CN")),
  }
}

const speakers = async () => ({
  agenda: (await db().agendaItem.findMany({ where: { meetingId: session.opening }, orderBy: { position: "asc" } })).map(
    ({ speaker }) => speaker,
  ),
  scope: (await db().meetingScope.findMany({ where: { meetingId: session.opening, role: "SPEAK" } })).map(
    (row) => row.participationId,
  ),
})
const setAgenda = (...texts: string[]) =>
  db().agendaItem.createMany({
    data: texts.map((speaker, position) => ({
      meetingId: session.opening,
      position,
      title: `报告${position}`,
      speaker,
    })),
  })

it("passes on every post of a worker, tells both, and gives each back as it was", async () => {
  await addPerson("苏波", "STAFF")
  await addPerson("吴倩", "STAFF")
  const [her, backup] = [idOf("周海燕"), idOf("吴倩")]
  const posts = { eventId, ownerId: her, backupId: backup }
  await db().task.updateMany({ where: { eventId }, data: { backupId: backup, status: "ACCEPTED", acceptedAt: NOW } })
  await db().areaLead.create({ data: { ...posts, area: "cards" } })
  await db().contingencyPlan.create({
    data: { ...posts, title: "火警", trigger: "警报", steps: ["疏散"], reportMinutes: 5 },
  })
  await db().unitAgent.create({ data: { eventId, unit: "城关镇代表团", role: "liaison", participationId: her } })
  await db().dutyMember.createMany({
    data: [her, backup].map((participationId) => ({ participationId, role: "leader" })),
  })
  const span = { startsAt: at("2027-01-13", "08:00"), endsAt: at("2027-01-13", "20:00") }
  await db().dutyShift.create({ data: { eventId, role: "leader", ...span, holderId: her, plannedAs: "workday" } })
  const content = runContent.parse({ steps: [], crew: [{ post: "sound", personId: her, backupId: backup }] })
  await db().runSheet.create({ data: { meetingId: session.opening, content } })
  const setup = electionSetup.parse({
    posts: [{ id: "县长", office: "chief", round: "first", seats: 1 }],
    counters: ["周海燕"],
  })
  await db().election.create({
    data: { eventId, meetingId: session.opening, title: "选举县长", colour: "pink", setup },
  })
  const held = async () => {
    const where = { where: { eventId } }
    const people = { ownerId: true, backupId: true } as const
    const sheet = await db().runSheet.findUniqueOrThrow({ where: { meetingId: session.opening } })
    return {
      tasks: await db().task.findMany({ ...where, select: { ...people, status: true, acceptedAt: true } }),
      area: await db().areaLead.findFirst({ ...where, select: people }),
      plan: await db().contingencyPlan.findFirst({ ...where, select: people }),
      liaison: nameOf((await db().unitAgent.findFirstOrThrow(where)).participationId),
      shift: nameOf((await db().dutyShift.findFirstOrThrow(where)).holderId),
      crew: nameOf(runContent.parse(sheet.content).crew[0]?.personId ?? null),
      counters: electionSetup.parse((await db().election.findFirstOrThrow(where)).setup).counters,
    }
  }
  const before = await held()
  const afternoon = (await late.desk(leave("周海燕", { scope: "afternoon:2027-01-13" }))).lines
  expect(afternoon.answers.map(({ by }) => by)).toEqual(["presence.confirmation", "duty.shifts"])

  const { lines, changeId, told } = await carryOut(leave("周海燕"))
  expect(saidBy(lines, "duty.shifts")).toEqual([expect.stringMatching(/^带班领导.*08:00.*：周海燕改为吴倩$/)])
  const promoted = { ownerId: backup, backupId: null }
  expect(await held()).toEqual({
    tasks: before.tasks.map(() => ({ ...promoted, status: "OPEN", acceptedAt: null })),
    area: promoted,
    plan: promoted,
    liaison: "苏波",
    shift: "吴倩",
    crew: "吴倩",
    counters: ["苏波"],
  })
  expect(told).toEqual(["吴倩", "周海燕", "苏波"].sort())
  expect((await pageOf(backup)).news).toContain("请您担任：桌牌板块负责人")

  expect((await publishAndRead((await undo(changeId)).versionId)).names).toEqual(told)
  expect(await held()).toEqual(before)
})

it("tells whoever gives the report instead, on their page too, and confirms the leave", async () => {
  await addPerson("赵四海", "OBSERVER")
  await setAgenda("赵四", "赵四海")
  const input = { ...leave("赵四"), answers: { [`meetings:SPEAK ${session.opening}`]: idOf("王伟") } }
  const { changeId, told } = await carryOut(input)
  expect(told, "the chair too").toEqual(["周海燕", "李龚", "王伟", "赵四"].sort())
  expect(await speakers()).toEqual({ agenda: ["王伟", "赵四海"], scope: [idOf("王伟")] })
  expect(await pageOf(idOf("王伟"))).toMatchObject({
    role: "SPEAK",
    news: expect.arrayContaining([expect.stringMatching(/发言.*报告\d/)]),
  })
  expect((await pageOf(idOf("赵四"))).news).toContain("您的请假已登记：全程")
  await publishAndRead((await undo(changeId)).versionId)
  expect(await speakers()).toEqual({ agenda: ["赵四", "赵四海"], scope: [] })
  const page = await pageOf(idOf("王伟"))
  expect([page.role, page.news.filter((line) => line.includes("请您"))]).toEqual(["ATTEND", []])
})

it("lists somebody who comes after all for the organiser, and their page no longer confirms the leave", async () => {
  const { changeId } = await carryOut(leave("赵四"))
  const waits = async () =>
    (await waitingFor(session.organiser, later(11))).filter(({ code }) => code === "seat_to_return")
  expect(await waits()).toEqual([])
  await db().presence.updateMany({ where: { participationId: idOf("赵四") }, data: { endedAt: later(11) } })
  expect(await waits()).toMatchObject([
    { id: idOf("赵四"), sentence: expect.stringMatching(/^赵四改为出席/), goesFirst: true },
  ])
  expect((await pageOf(idOf("赵四"))).news).not.toContain("您的请假已登记：全程")
  await undo(changeId)
  expect([await waits(), (await late.seats()).赵四]).toEqual([[], "0/1/2"])
})

it("lets a substitute speak, under their own post, and mails them", async () => {
  await addPerson("孙立", "OBSERVER", "局长")
  await setAgenda("局长 孙立")
  await db().meetingScope.create({
    data: { meetingId: session.opening, role: "SPEAK", kind: "PERSON", participationId: idOf("孙立") },
  })
  await db().seatAssignment.create({ data: { planId: session.planId, seatId: "0/1/0", participationId: idOf("孙立") } })
  await published(session)
  const before = await speakers()
  const { changeId, told, mails } = await carryOut(
    leave("孙立", { what: "substitute", name: "周正", post: "副局长", email: "zhouzheng@example.cn" }),
  )
  const { id, person } = await db().participation.findFirstOrThrow({
    where: { standsForId: idOf("孙立") },
    include: { person: true },
  })
  expect(mails, "to both, and to the chair").toBe(3)
  expect(person.email).toBe("zhouzheng@example.cn")
  expect(await speakers()).toEqual({ agenda: ["副局长 周正"], scope: [id] })
  expect(await late.seats()).toMatchObject({ 周正: "0/1/0" })
  expect(told).toEqual(["周正", "周海燕", "孙立", "李龚"].sort())
  await publishAndRead((await undo(changeId)).versionId)
  expect(await speakers()).toEqual(before)
})

it("writes a new name into the agenda, and the old one back", async () => {
  await setAgenda("王伟")
  const { changeId } = await carryOut(late.asked({ what: "details", who: idOf("王伟"), name: "王玮" }))
  expect(await speakers()).toEqual({ agenda: ["王玮"], scope: [] })
  await undo(changeId)
  expect(await speakers()).toEqual({ agenda: ["王伟"], scope: [] })
})

it("drafts a notice of change when a sent paper is outdated, and reports the paper until that is sent", async () => {
  const { organiser, checker, debate } = session
  const signAndSend = async (letterId: string) => {
    const letter = await letterAsShown(session, letterId)
    const fields = { ...letter, issuer: "办公室", series: "云人常办", reason: "会场调整" }
    accepted(await editLetter(organiser, editLetterInput.parse({ ...letter, edit: "fields", fields })))
    accepted(await signLetter(checker, await letterAsShown(session, letterId), NOW))
    accepted(await sendLetter(organiser, await letterAsShown(session, letterId), NOW))
  }
  const behind = async () => {
    const access = await eventFor(organiser, eventId)
    return (access ? (await findingStream(access.event)).findings : []).filter(
      ({ code }) => code === "letter_behind_plan",
    ).length
  }
  const drafts = async () =>
    (await lettersFor(organiser, eventId))?.letters.filter(({ sentAt }) => sentAt === null) ?? []
  await signAndSend(accepted(await draftLetter(organiser, { eventId, kind: "meeting", meetingId: null })).letterId)
  const input = late.asked({ what: "time", meetingId: debate, day: "2027-01-13", from: "15:00" })
  await undo(accepted(await late.confirm(input)).changeId)
  expect([await drafts(), await behind()]).toEqual([[], 0])

  const { changeId } = await carryOut(input)
  const [draft] = await drafts()
  expect(draft).toMatchObject({
    kind: "change",
    changes: expect.stringMatching(/^代表团审议的时间由.*14:30.*改为.*15:00/),
  })
  expect(await behind()).toBe(1)
  await signAndSend(draft?.id ?? "")
  expect(await behind()).toBe(0)
  await undo(changeId)
  expect(await drafts()).toMatchObject([{ changes: expect.stringMatching(/由.*15:00.*改为.*14:30/) }])
})

it("leaves no task for cards that nobody has moved when a published leave is undone", async () => {
  const count = () => db().task.count({ where: { eventId, oneOff: true } })
  const { changeId } = await carryOut(leave("赵四"))
  expect(await count()).toBe(1)
  const { versionId } = await undo(changeId)
  expect(await count(), "the leave is still published").toBe(1)
  accepted(await confirmUrgent(session.checker, versionId ?? "", later(10)))
  expect(await count()).toBe(0)
})

it("raises a task to put the cards back, and shows the checker the way back", async () => {
  const cardTasks = async () =>
    (await db().task.findMany({ where: { eventId, kind: "OTHER", status: "OPEN" } })).map(({ title, ownerId }) => [
      title.slice(0, 4),
      nameOf(ownerId),
    ])
  await undo(accepted(await late.confirm(leave("赵四"))).changeId)
  expect(await cardTasks(), "nobody has moved a card yet").toEqual([])
  const { changeId } = await carryOut(leave("赵四"))
  await db().task.updateMany({ where: { eventId, oneOff: true }, data: { status: "DONE" } })
  await undo(changeId)
  expect(await cardTasks()).toEqual([["恢复桌牌", "周海燕"]])
  const shown = (await changeToCheck(session.checker, eventId))?.changes.map(({ record }) => wayBack(record))
  expect(shown).toMatchObject([{ seats: [{ cards: [{ name: "赵四", from: null, to: { seatId: "0/1/2" } }] }] }])
  expect(shown?.flatMap((record) => saidBy(record, "presence.confirmation"))).toEqual(["赵四恢复出席"])
})

it("seats a guest with a rank on the rostrum, where the preview showed them", async () => {
  await db().meetingScope.create({
    data: { meetingId: session.opening, role: "ATTEND", kind: "CATEGORY", ref: "INVITED" },
  })
  await db().participation.update({ where: { id: idOf("李龚") }, data: { rank: 1 } })
  const before = await late.seats()
  const { lines, changeId } = await carryOut(
    late.asked({ what: "joins", name: "高远", category: "INVITED", rank: "1" }),
  )
  const seatId = lines.seats[0]?.cards.find(({ name }) => name === "高远")?.to?.seatId
  expect(seatId).toMatch(/^stage\//)
  expect(await late.seats()).toMatchObject({ 高远: seatId })
  const rank = async () => (await db().participation.findUniqueOrThrow({ where: { id: idOf("李龚") } })).rank
  expect(await rank()).toBe(2)
  await undo(changeId)
  expect([await rank(), await late.seats()]).toEqual([1, before])
})

it("moves the meeting that comes right after, and names the clash when that is declined", { tags: "ci" }, async () => {
  const { opening, debate } = session
  await db().meeting.update({
    where: { id: debate },
    data: { startsAt: at("2027-01-13", "10:45"), endsAt: at("2027-01-13", "11:15") },
  })
  await published(session)
  const input = late.asked({ what: "time", meetingId: opening, day: "2027-01-13", from: "09:00" })
  expect(await late.confirm({ ...input, answers: { [`late-change:${debate}`]: "" } })).toMatchObject({
    refusal: { code: "not_ready" },
    blockers: [expect.stringMatching(/第一次全体会议.*代表团审议|代表团审议.*第一次全体会议/)],
  })
  const { lines, changeId } = await carryOut(input)
  expect(lines.answers[0]?.lines).toMatchObject([{ key: debate, ticked: true }])
  const start = async () => (await db().meeting.findUniqueOrThrow({ where: { id: debate } })).startsAt
  expect(await start()).toEqual(at("2027-01-13", "11:15"))
  await undo((await carryOut(leave("李龚"))).changeId)
  await undo(changeId)
  expect(await start()).toEqual(at("2027-01-13", "10:45"))
})

it("opens a record of the second format, and takes back its chair and its task", async () => {
  const { opening, organiser } = session
  await db().meetingScope.updateMany({
    where: { meetingId: opening, role: "CHAIR" },
    data: { participationId: idOf("张三") },
  })
  const task = await db().task.create({ data: { eventId, kind: "OTHER", title: "调整桌牌" } })
  const meeting = { meetingId: opening, title: "第一次全体会议", startsAt: null }
  const record = {
    format: 2,
    what: "leave",
    reason: "",
    approvedBy: "",
    newcomer: null,
    presenceId: null,
    closureId: null,
    details: null,
    meetings: [meeting],
    seats: [],
    open: [],
    ranks: [],
    quorum: [],
    places: [],
    halls: [],
    closed: [],
    subject: { id: idOf("李龚"), name: "李龚" },
    instead: [{ ...meeting, role: "CHAIR", chosen: { id: idOf("张三"), name: "张三" } }],
    tasks: [{ id: task.id, title: task.title, owner: "" }],
  }
  const { id } = await db().lateChange.create({
    data: { eventId, subjectName: "李龚", record, at: NOW, byId: organiser.id, byName: "" },
  })
  const opened = (await changesOf(organiser, eventId, id))?.changes ?? []
  expect(opened.flatMap((change) => saidBy(change.record, "meetings.roles"))).toEqual([
    "第一次全体会议主持人：李龚改为张三",
  ])
  await undo(id)
  expect(await db().meetingScope.findMany({ where: { meetingId: opening, role: "CHAIR" } })).toMatchObject([
    { participationId: idOf("李龚") },
  ])
  expect(await db().task.count({ where: { id: task.id } })).toBe(0)
})
