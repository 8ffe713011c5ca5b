// @module-tag long
import { afterAll, beforeAll, expect, test } from "vitest"
import { openQuestions } from "@/lib/core/imports/schema/preview"
import { NEW_PERSON } from "@/lib/core/people/rules/import/who"
import { bodyAttendance, defaultAttendanceDay } from "@/lib/day/absence-rules/queries/across"
import type { UserActor } from "@/lib/kernel/actor"
import { followClock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { asEdit } from "@/lib/platform/editing"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { tickLines } from "@/lib/workflows/by-hand/store/tick"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { previewNewTerm, termStepFor } from "@/lib/workflows/terms/queries"
import { changeTerm } from "@/lib/workflows/terms/store/change"
import { bodyWith, sheetOf } from "@/tests/store/core/directory/office"
import { freshDatabase } from "@/tests/support/database"
import { newestStep, turnStep } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"
import { accepted } from "../publishing/flow"
import { at } from "../publishing/session"

freshDatabase()

const BEFORE = at("2026-11-16", "10:00")
const TODAY = "2027-01-11"
const NOW = at(TODAY, "10:00")
const HEAD = "序号,姓名,机构内职务,工作单位及职务,手机"
const OLD = `${HEAD}
1,郑宏,主任,县人大常委会党组书记、主任,13900000001
2,秦芳,副主任,县人大常委会副主任,13900000002
3,江涛,副主任,县人大常委会副主任,13900000003
4,李明,委员,县科协主席,13900000004
5,何丽萍,委员,县妇联主席,13900000005
6,马文才,委员,县司法局局长,13900000006`
const NEW = `${HEAD}
1,江涛,主任,县人大常委会党组书记、主任,13900000003
2,秦芳,副主任,县人大常委会副主任,13900000002
3,何丽萍,委员,县妇联主席,13700000005
4,马文才,委员,县司法局局长,13900000006
5,李明,委员,县供电公司经理,13700000004`
const answers: Record<string, string> = {}
let actor: UserActor
let bodyId: string
let roomId: string
let coming: { eventId: string; meetingId: string }
let step: Awaited<ReturnType<typeof newestStep>>
let oldSeats: string[]
let oldOrder: string[] | undefined

const input = () => ({ bodyId, term: "第十八届", day: TODAY, file: sheetOf(NEW), answers })
const preview = async () => accepted(await previewNewTerm(actor, input(), NOW))
const matter = async (now: Date) => (await untoldFor(actor, now, coming.eventId)).matters[0]
const tellGroup = async (now: Date) =>
  accepted(await tickLines(actor, { round: (await matter(now)).round, how: "group", via: "" }, now))
const attendanceOrder = async () =>
  (await bodyAttendance(actor, bodyId, { year: "2026", today: TODAY }, NOW))?.people.map(({ name }) => name)
const hold = async (id: string, day: string, now: Date) =>
  accepted(
    await holdMeeting(
      actor,
      holdInput.parse({ bodyId: id, title: "常委会会议", day, from: "09:00", to: "11:00", roomId }),
      now,
    ),
  )

async function seatsAt({ meetingId }: { meetingId: string }): Promise<string[]> {
  const seats = await db().seatAssignment.findMany({
    where: { plan: { meetingId } },
    include: { participation: { include: { person: true } } },
    orderBy: { seatId: "asc" },
  })
  return seats.map(({ seatId, participation: { rank, person } }) => `${seatId} ${rank} ${person.name}`)
}

beforeAll(async () => {
  followClock(BEFORE.getTime())
  actor = await makeUser("admin", "ADMINISTRATOR")
  roomId = accepted(await addRoom(actor, { venue: "机关", name: "第三会议室", layout: "课桌式", capacity: 20 })).id
  bodyId = (await bodyWith(actor, "青川县人大常委会", OLD, { term: "第十七届" })).bodyId
  await hold(bodyId, "2026-11-26", BEFORE)
  coming = await hold(bodyId, "2027-02-24", BEFORE)
  accepted(await sendMeetingNotice(actor, coming, BEFORE))
  await tellGroup(BEFORE)
  followClock(NOW.getTime())
  oldSeats = await seatsAt(coming)
  oldOrder = await attendanceOrder()
})
afterAll(() => followClock(Date.now()))

test("only a namesake with both another number and another post is a question", async () => {
  const questions = openQuestions(await preview())
  expect(questions).toMatchObject([{ code: "listed_person", data: { value: "李明" } }])
  answers[questions[0].key] = NEW_PERSON
})

test("the preview names leavers with a post in the body, and neither shifted numbers nor the usual category", async () => {
  const { notes, counts, questions } = await preview()
  expect(Object.fromEntries(notes.map(({ code, data }) => [code, data?.names?.list]))).toMatchObject({
    term_leave: ["郑宏", "李明"],
    term_posts: ["郑宏 · 县人大常委会党组书记、主任"],
  })
  expect(counts).toMatchObject({ create: 1, update: 2, unchanged: 2 })
  expect(questions.map(({ code }) => code)).not.toContain("category")
})

test("the change leaves the records of leavers as they are", async () => {
  accepted(await changeTerm(actor, { ...input(), digest: (await preview()).digest }, NOW))
  step = await newestStep()
  const persons = await db().person.findMany({ where: { name: { in: ["郑宏", "李明"] } }, orderBy: { phone: "asc" } })
  expect(persons.map(({ post }) => post)).toEqual(["县供电公司经理", "县人大常委会党组书记、主任", "县科协主席"])
})

test("the ended term's attendance keeps its order, and opens on its last meeting", async () => {
  expect(oldOrder?.slice(0, 3)).toEqual(["郑宏", "秦芳", "江涛"])
  expect(await attendanceOrder()).toEqual(oldOrder)
  expect(await defaultAttendanceDay(actor, bodyId, TODAY)).toBe("2026-11-26")
})

test("newcomers count as told while leavers still wait", async () => {
  const waiting = (await matter(NOW)).open.length
  await tellGroup(NOW)
  const { open, rest } = await matter(NOW)
  expect(rest.map(({ phone }) => phone)).toContain("13700000004")
  expect(open.length + rest.length).toBe(waiting)
})

test("undo names the change of term, and restores ranks and seats", async () => {
  expect(await termStepFor(actor, bodyId)).toBe(String(step.id))
  const { question } = await asEdit({ revision: null, own: [] }, () => turnStep(actor, step))
  expect(JSON.stringify(question.consequences.parts[0])).toMatch(/撤销换届.*第十八届/)
  accepted(await turnStep(actor, step))
  expect(await seatsAt(coming)).toEqual(oldSeats)
  expect(await termStepFor(actor, bodyId)).toBeNull()
})

test("a meeting that passes to the new term is seated like a new one", async () => {
  accepted(await turnStep(actor, step, true))
  const next = await db().body.findFirstOrThrow({ where: { previousId: bodyId } })
  const seats = await seatsAt(await hold(next.id, "2027-03-24", NOW))
  expect(seats).toHaveLength(5)
  expect(await seatsAt(coming)).toEqual(seats)
})
