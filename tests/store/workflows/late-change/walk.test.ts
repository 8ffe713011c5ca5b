import { beforeAll, expect, it } from "vitest"
import { runContent } from "@/lib/day/run-sheet/schema"
import type { UserActor } from "@/lib/kernel/actor"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { changePageData } from "@/lib/workflows/late-change/queries/page-data"
import { changeInput, WHATS } from "@/lib/workflows/late-change/schema"
import { confirmChange } from "@/lib/workflows/late-change/store/confirm"
import { undoChange } from "@/lib/workflows/late-change/store/undo"
import { confirmUrgent, publishVersion } from "@/lib/workflows/publishing/store/publish"
import { freshDatabase } from "@/tests/support/database"
import { pickerOf, randomOf } from "@/tests/support/random"
import { rounds } from "@/tests/support/rounds"
import { makeUser, sampleAboutToBePublished } from "@/tests/support/sample-event"
import { accepted } from "../publishing/flow"
import { at } from "../publishing/session"
import { heldByAbsent, messagesOf, paperText, readEvent, sitsApartAt, staleLines, touchedBetween } from "./walk-reader"

freshDatabase()

const ZONE = "Asia/Shanghai"
let minute = 0
const now = () => new Date(Date.UTC(2027, 0, 8, 9, minute++))
let organiser: UserActor
let checker: UserActor
let eventId: string
let hall: { id: string }

beforeAll(async () => {
  const sample = await sampleAboutToBePublished()
  organiser = sample.organiser
  eventId = sample.eventId
  checker = await makeUser("second", "CHECKER", { eventId })
  hall = await db().hall.findFirstOrThrow({ where: { room: { name: "大礼堂" } } })
  await db().person.updateMany({ data: { email: "somebody@example.cn" } })
  accepted(await publishVersion(organiser, sample.versionId, now()))
  const { people, meetings, roles } = await readEvent()
  const busiest = Object.values(roles).find(({ id, holder }) => id.startsWith("task") && holder).holder
  const staff = Object.values(people).filter(({ category }) => category === "STAFF")
  const plenary = Object.values(meetings).find(({ kind }) => kind === "PLENARY")
  await db().dutyMember.createMany({
    data: staff.slice(0, 6).map(({ id }) => ({ participationId: id, role: "leader" })),
  })
  const span = { startsAt: at("2027-01-13", "08:00"), endsAt: at("2027-01-13", "20:00") }
  await db().dutyShift.create({ data: { eventId, role: "leader", ...span, holderId: busiest, plannedAs: "workday" } })
  await db().contingencyPlan.create({
    data: { eventId, ownerId: busiest, title: "火警", trigger: "警报", steps: ["疏散"], reportMinutes: 5 },
  })
  await db().unitAgent.create({ data: { eventId, unit: "城关镇代表团", role: "liaison", participationId: busiest } })
  const printed = { eventId, kind: "name-cards", meetingId: plenary.id, versionNumber: 1 }
  await db().printRecord.create({ data: { ...printed, userId: organiser.id, userName: organiser.name } })
  const content = runContent.parse({ steps: [], crew: [{ post: "sound", personId: busiest }] })
  await db().runSheet.create({ data: { meetingId: plenary.id, content } })
})

/** Something that may happen. `worker` is a leave of whoever holds the shift, and so many other roles. */
function happening(kind: string, { people, meetings, roles, seats }, absences, random) {
  const pick = pickerOf(random)
  const present = Object.values(people).filter(({ id }) => absences.every(({ who }) => who !== id))
  const plenary = pick(Object.values(meetings).filter((meeting) => meeting.kind === "PLENARY"))
  const seated = present.filter(({ id }) => seats[`${plenary.id} ${id}`])
  const onStage = seated.filter(({ rank }) => rank !== null)
  const leave = (who, scope) => ({ what: "leave", who, scope, reason: "住院", approvedBy: "李秋实" })
  const name = `欧阳${pick([..."明远致诚嘉树"])}${pick([..."川岚峰舟朗宁"])}${minute}`
  const newcomer = { name, post: "副主任", email: "new@example.cn" }
  const later = new Date(+plenary.startsAt + pick([10, 15, 20]) * 60_000)
  const seat = pick(seated.map(({ id }) => seats[`${plenary.id} ${id}`]).filter((id) => id.startsWith("0/")))
  const deputies = seated.filter(({ category, rank }) => category === "DEPUTY" && rank === null)
  const deputy = pick(deputies)
  return {
    delegation: {
      what: "delegation",
      who: deputy.id,
      groupId: pick(deputies.filter(({ groupId }) => groupId !== deputy.groupId)).groupId,
    },
    worker: leave(Object.values(roles).find(({ id }) => id.startsWith("shift")).holder, "event"),
    leave: leave(pick(onStage).id, pick(["event", `meeting:${plenary.id}`])),
    substitute: {
      ...leave(pick(seated.filter(({ category }) => category === "OBSERVER")).id, "event"),
      what: "substitute",
      ...newcomer,
    },
    joins: { what: "joins", category: "INVITED", ...newcomer, rank: pick([null, 1 + random(30)]) },
    details: { what: "details", who: pick(onStage).id, name },
    rank: { what: "rank", who: pick(onStage).id, rank: 1 + random(30) },
    seat: { what: "seat", hallId: hall.id, seat: `${Number(seat.split("/")[1]) + 1}排${1 + random(8)}座` },
    time: { what: "time", meetingId: plenary.id, day: dayOf(later, ZONE), from: timeOf(later, ZONE) },
    hall: ((debate) => ({ what: "hall", roomId: debate.roomId, scope: `meeting:${debate.id}` }))(
      pick(Object.values(meetings).filter((meeting) => meeting.kind === "DELEGATION")),
    ),
  }[kind]
}

/** Publishes what a change or an undo has proposed, and reads everything back. Returns the new reading and who was told. */
async function readBack(step: string, { before, mailsBefore, versionId, happened, absences }) {
  if (versionId) accepted(await confirmUrgent(checker, versionId, now()))
  const after = await readEvent()
  const { told, mails } = await messagesOf(versionId, mailsBefore)
  const touched = touchedBetween(before, after)
  const nameOf = (id) => after.people[id]?.name
  expect(heldByAbsent(after, absences), step).toEqual([])
  expect(await staleLines(eventId, after, [...touched].slice(0, 2)), step).toEqual([])
  expect([...touched].filter((id) => !told.includes(id)).map(nameOf), `${step}: not told`).toEqual([])
  // Whom it is about may hear of it although their page is the same, and so may whoever has to move the cards.
  const cards = await db().task.findMany({ where: { oneOff: true } })
  const concerned = new Set([...touched, happened.who, ...cards.map(({ ownerId }) => ownerId)])
  expect(told.filter((id) => !concerned.has(id)).map(nameOf), `${step}: told for nothing`).toEqual([])
  expect(
    mails.filter(({ pageOf }) => pageOf && !concerned.has(pageOf)),
    step,
  ).toEqual([])
  if (happened.what === "time") {
    const start = timeOf(after.meetings[happened.meetingId].startsAt, ZONE)
    expect(await paperText(organiser, eventId, { kind: "schedule" }, now()), step).toContain(start)
    expect(mails.filter(({ text }) => text.includes(start)).length, step).toBeGreaterThan(200)
  }
  const { id: meeting } = Object.values(after.meetings).find(({ kind }) => kind === "PLENARY")
  if (happened.who) {
    const { name } = after.people[happened.who]
    const namesakes = Object.values(after.people).filter((other) => other.name.includes(name))
    const sits = namesakes.some(({ id }) => after.seats[`${meeting} ${id}`])
    expect((await paperText(organiser, eventId, { kind: "name-cards", meeting }, now())).includes(name), step).toBe(
      sits,
    )
  }
  return { after, told }
}

it.each(Array.from({ length: rounds(1, 8) }, (_, seed) => seed + 1))(
  "random changes and undos reach everything and everybody, and undoing all restores the start (seed %i)",
  async (seed) => {
    const random = randomOf(seed)
    const start = await readEvent()
    let state = start
    const standing = []
    const done = new Set()
    const absences = () =>
      standing
        .filter(({ happened }) => happened.what === "leave" || happened.what === "substitute")
        .map(({ happened: { who, scope } }) => ({ who, meetingId: scope.split(":")[1] ?? null }))
    const undoLast = async () => {
      const { changeId, happened, before } = standing.pop()
      const mailsBefore = await db().outboxMessage.count()
      const { versionId } = accepted(await undoChange(organiser, { eventId, changeId }, now()))
      const step = `undo of ${JSON.stringify(happened)}`
      state = (await readBack(step, { before: state, mailsBefore, versionId, happened, absences: absences() })).after
      expect(state, step).toEqual(before)
    }
    const kinds = [...WHATS, "worker"].map((kind) => ({ kind, place: random(1000) })).sort((a, b) => a.place - b.place)
    for (const { kind } of kinds) {
      const happened = happening(kind, state, absences(), random)
      const step = JSON.stringify(happened)
      const input = changeInput.parse({ eventId, happened })
      const time = now()
      const { preview } = await changePageData(organiser, eventId, input, null, time)
      const places = Object.fromEntries(preview.lines.places.map(({ meetingId, is }) => [meetingId, is]))
      const shown = { ...input, places: kind === "hall" ? places : {}, shown: preview.shown, publish: true, ahead: "" }
      const mailsBefore = await db().outboxMessage.count()
      const outcome = await confirmChange(organiser, shown, time)
      if (!outcome.ok) {
        // A move may run into a limit of the plan. Then nothing of it is done.
        expect([kind, outcome.refusal.code], JSON.stringify(outcome.refusal)).toEqual(["time", "not_ready"])
        expect(await readEvent(), step).toEqual(state)
        continue
      }
      const { changeId, versionId } = outcome.value
      standing.push({ changeId, happened, before: state })
      const { after, told } = await readBack(step, {
        before: state,
        mailsBefore,
        versionId,
        happened,
        absences: absences(),
      })
      expect(told.length, `${step}: as promised`).toBe(preview.lines.told.count)
      if (kind === "delegation") {
        expect(after.people[happened.who].groupId, step).toBe(happened.groupId)
        expect(await sitsApartAt(happened.who, after), step).toEqual([])
      }
      state = after
      done.add(kind)
      if (random(4) === 0) await undoLast()
    }
    while (standing.length > 0) await undoLast()
    expect(state).toEqual(start)
    expect(done.size).toBeGreaterThanOrEqual(WHATS.length)
  },
)
