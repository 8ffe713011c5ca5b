// @module-tag long
import { afterEach, beforeAll, describe, expect, test, vi } from "vitest"
import { recordReturnAction } from "@/app/(office)/events/[eventId]/change/actions"
import { applyChangeAction } from "@/app/(office)/events/[eventId]/seating/change/actions"
import { absenteesFor } from "@/lib/core/leave/queries/periods"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { lateChangeFor } from "@/lib/seating/queries/change"
import { lateChange } from "@/lib/seating/schema/change"
import { type KeptRows, keepRows } from "@/tests/support/actions/kept-world"
import { freshDatabase } from "@/tests/support/database"
import { remindOfTasks } from "@/tests/support/reminders"
import { newestStep, turnStep } from "@/tests/support/row-steps"
import { closeFirstMeeting, makeOffice, type Office } from "../late-change/walk/office"
import { publishDraft, publishUrgent } from "../late-change/walk/publishing"
import { lastMessage, messagesAfter, type Reading, readOffice } from "../late-change/walk/reading"
import { atDesk } from "../late-change/walk/step"
import { ABSENCE_STEPS, member } from "../late-change/walk/steps-absence"
import { importPerson, LIST_STEPS } from "../late-change/walk/steps-list"
import {
  CHANGES,
  drag,
  fillIn,
  importRow,
  MEETING_STEPS,
  meetingAmong,
  movedAtDesk,
} from "../late-change/walk/steps-meetings"
import { byApi, fromPhone, press } from "../late-change/walk/ways"
import { accepted } from "../publishing/flow"
import { at } from "../publishing/session"

// The same change is made in every way that offers it, and published. What people then hold and hear has to be the same.

freshDatabase()

const NOW = at("2027-01-12", "10:00")
let office: Office
let start: Reading
let kept: KeptRows
beforeAll(async () => {
  const now = vi.spyOn(clock, "now").mockReturnValue(at("2027-01-05", "10:00"))
  office = await makeOffice()
  now.mockReturnValue(NOW)
  await closeFirstMeeting(office)
  const { eventId, organiser } = office
  const { number: versionNumber } = await db().planVersion.findFirstOrThrow({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
  })
  for (const { meetingId } of await db().seatingPlan.findMany({ where: { eventId } }))
    await db().printRecord.create({
      data: { eventId, meetingId, kind: "name-cards", versionNumber, userId: organiser.id, userName: organiser.name },
    })
  start = await readOffice()
  kept = await keepRows()
})
afterEach(() => void vi.restoreAllMocks())

/** Newcomers have other ids in each run, so people are named. */
async function resultSince(known) {
  await remindOfTasks(clock.now())
  const { places, holdings, meetings, pages } = await readOffice()
  const nameOf = (id) => places.find((place) => place.id === id || place.personId === id)?.name
  const held = (...sorts) =>
    holdings
      .filter(({ sort }) => sorts.includes(sort))
      .map(({ sort, key, personId, meetingId, from, detail }) =>
        [sort, nameOf(personId), key, meetingId, from, detail].join(),
      )
      .sort()
  const cardTasks = await db().task.findMany({ where: { oneOff: true, status: "OPEN" } })
  return {
    meetings,
    schedules: Object.fromEntries(
      Object.entries(pages).map(([id, lines]) => [
        `${nameOf(id)} ${places.find((place) => place.id === id)?.eventId}`,
        lines,
      ]),
    ),
    seats: held("seat"),
    roles: held("chair", "teller", "crew", "liaison", "shift", "area", "contingency plan"),
    tasks: held("task", "backup of a task"),
    cards: cardTasks.map(({ ownerId, dueAt }) => [nameOf(ownerId), +dueAt].join()).sort(),
    beds: held("bed", "bus", "car"),
    meals: held("meal"),
    letters: await db().letter.count(),
    told: [...new Set((await messagesAfter(known)).map(({ to }) => to))].sort(),
  }
}

async function resultOf(way) {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  await kept.restore()
  const known = await lastMessage()
  const scene = { ...office, reading: start, pick: ([first]) => first, number: 10 }
  await publishAll(await way(scene))
  return resultSince(known)
}

const publishAll = async (done) => (done && !done.inDraft ? publishUrgent(office) : publishDraft(office))

const placed = (kind, code, ways) =>
  Object.fromEntries(
    Object.entries(ways).map(([name, way]) => [
      name,
      async (scene) => way(scene, await CHANGES[kind](scene, meetingAmong(scene, code))),
    ]),
  )
const toRoomAtDesk = (scene, is) => movedAtDesk(scene, is, is.roomId)

const step = (steps, kind, way, what) =>
  steps.find((own) => own.kind === kind && own.way === way && (!what || own.what === what)).take
const leaveAtDesk = (scene) =>
  atDesk(scene, { what: "leave", scope: "event", reason: "住院", approvedBy: "李秋实" }, member(scene))
const GROUNDS = { reason: "住院", approvedBy: "李秋实" }
const plenaryOf = (scene) => meetingAmong(scene, "Q1").id

/** Marks a deputy as absent on the plenary's seat map, and takes the recommended way to close the gap. */
async function absentOnSeatMap(scene) {
  const { organiser, eventId } = scene
  const change = lateChange.parse({ absent: [member(scene).id] })
  const { proposals } = await lateChangeFor(organiser, eventId, plenaryOf(scene), change)
  const { method, cards } = proposals.find((proposal) => proposal.method === "recommended")
  const { id: planId } = await db().seatingPlan.findUniqueOrThrow({ where: { meetingId: plenaryOf(scene) } })
  await press(organiser, applyChangeAction, { eventId, planId, change, method, shown: cards, ...GROUNDS })
}

const GUEST = { name: "欧阳新10", post: "副主任", email: "new10@example.cn", sex: "MALE" }

/** Somebody's leave is published, and they come after all. */
const back = (comeBack) => async (scene) => {
  const left = await step(ABSENCE_STEPS, "absent", "API")(scene)
  await publishAll(left)
  await comeBack(scene, member(scene))
}

const CASES = {
  "a plenary moves": placed("moved", "Q1", { desk: movedAtDesk, board: drag }),
  "a debate moves": placed("moved", "D1", { desk: movedAtDesk, board: drag, form: fillIn, import: importRow }),
  "a debate gets another room": placed("relocated", "D1", {
    desk: toRoomAtDesk,
    board: drag,
    form: fillIn,
    import: importRow,
  }),
  "a deputy takes leave": {
    desk: leaveAtDesk,
    import: step(ABSENCE_STEPS, "absent", "import"),
    Today: step(ABSENCE_STEPS, "absent", "Today", "a deputy, at the desk"),
    API: step(ABSENCE_STEPS, "absent", "API"),
  },
  "a deputy misses one plenary": {
    desk: (scene) => atDesk(scene, { what: "leave", scope: `meeting:${plenaryOf(scene)}`, ...GROUNDS }, member(scene)),
    "seat map": absentOnSeatMap,
  },
  "an observer sends a substitute": Object.fromEntries(
    ["form", "phone", "API"].map((way) => [way, step(ABSENCE_STEPS, "replaced", way)]),
  ),
  "a deputy returns": {
    phone: back(async (_, { id }) => {
      const leave = await db().presence.findFirstOrThrow({
        where: { participationId: id, decision: "APPROVED", endedAt: null },
      })
      await fromPhone(id, "withdraw-leave", { presenceId: leave.id })
    }),
    desk: back(async ({ organiser, eventId }, who) => {
      const absent = await absenteesFor(organiser, eventId, clock.now())
      await press(organiser, recordReturnAction, {
        eventId,
        id: absent.find((own) => own.participationId === who.id).id,
      })
    }),
    API: back(({ token, eventId }, { personId }) =>
      byApi(token, "POST /receipts", { personId, eventId, answer: "ATTEND" }),
    ),
  },
  "a meeting is cancelled": {
    form: step(MEETING_STEPS, "cancelled", "form"),
    "form, undo and redo": async (scene) => {
      await step(MEETING_STEPS, "cancelled", "form")(scene)
      const made = await newestStep()
      for (const redo of [false, true]) accepted(await turnStep(scene.organiser, made, redo))
    },
  },
  "a deputy is removed": Object.fromEntries(["form", "Today"].map((way) => [way, step(LIST_STEPS, "removed", way)])),
  "a guest is added": {
    desk: (scene) =>
      atDesk(scene, { what: "joins", category: "INVITED", ...GUEST, details: { unit: "县医院", listNumber: 99 } }),
    form: step(LIST_STEPS, "added", "form"),
    import: (scene) =>
      importPerson(scene, {
        序号: "99",
        姓名: GUEST.name,
        性别: "男",
        类别: "特邀",
        单位: "县医院",
        职务: GUEST.post,
        邮箱: GUEST.email,
      }),
    directory: step(LIST_STEPS, "added", "directory"),
  },
}

describe.each(Object.entries(CASES))("%s", (_, ways) => {
  const [[usual, first], ...others] = Object.entries(ways)
  let expected: Awaited<ReturnType<typeof resultOf>>
  beforeAll(async () => {
    expected = await resultOf(first)
  })

  test(`by ${usual}, which tells somebody`, () => expect(expected.told).not.toEqual([]))
  test.each(others)(`by %s, with the result of ${usual}`, async (_, way) => {
    const result = await resultOf(way)
    for (const aspect of Object.keys(expected)) expect.soft(result[aspect], aspect).toEqual(expected[aspect])
  })
})
