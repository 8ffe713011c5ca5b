import { expect, test } from "vitest"
import { db } from "@/lib/platform/db"
import { copyEvent } from "@/lib/workflows/event-file/store/import"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { callOffMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { standingOfYear } from "@/lib/workflows/year/queries/lines"
import { yearPageData } from "@/lib/workflows/year/queries/page-data"
import { proposalPageData } from "@/lib/workflows/year/queries/proposal"
import { followLineInput, lineInput, yearPaperInput } from "@/lib/workflows/year/schema"
import { followLine, makeLine } from "@/lib/workflows/year/store/become"
import { countTopic, deleteLine, saveLine, tickLine } from "@/lib/workflows/year/store/lines"
import { printYear } from "@/lib/workflows/year/store/papers"
import { adoptProposal } from "@/lib/workflows/year/store/plan"
import { freshDatabase } from "@/tests/support/database"
import { textOf } from "@/tests/support/pdf-text"
import { makeUser } from "@/tests/support/users"
import { accepted, codeOf } from "../publishing/flow"
import { at, smallSession } from "../publishing/session"

freshDatabase()

const now = at("2027-11-20", "10:00")
const when = { now, locale: "zh-CN" } as const
const year = 2028

test("next year's plan is proposed, and its lines become a session, meetings and a follow-up item once each", async () => {
  const session = await smallSession()
  const actor = await makeUser("administrator", "ADMINISTRATOR")
  const { id: roomId } = await db().room.findFirstOrThrow({ where: { name: "第四会议室" } })
  const people = await db().person.findMany({ where: { name: { in: ["李龚", "王伟"] } }, orderBy: { id: "asc" } })
  const members = {
    create: people.map(({ id }, rank) => ({ personId: id, rank: rank + 1, role: rank === 0 ? "主任" : "委员" })),
  }
  const body = await db().body.create({
    data: { name: "县人大常委会", kind: "standing", settings: { roomId }, members },
  })
  const appointment = { subjectKind: "PERSON", cause: "APPOINTMENT", causeId: "", title: "体检", exclusive: false }
  await db().occupancy.create({
    data: { ...appointment, subjectId: people[0].id, from: at("2028-06-15", "08:00"), to: at("2028-06-15", "12:00") },
  })

  const { lines: proposed } = await proposalPageData(actor, year, when)
  expect(proposed.flatMap(({ day, warnings }) => warnings.map((warning) => [day, warning]))).toEqual([
    ["2028-06-15", { code: "leaderBusy", names: ["李龚"] }],
  ])
  const origins = proposed.map(({ id }) => id)
  const twice = await Promise.all(
    [1, 2].map(async () => accepted(await adoptProposal(actor, { year, origins }, when)).count),
  )
  expect(twice.sort()).toEqual([0, 20])
  const lineOf = async (origin: string, moment = now) =>
    (await standingOfYear(actor, year, moment)).find((line) => line.origin === origin)
  const make = async (origin: string) =>
    accepted(await makeLine(actor, { lineId: (await lineOf(origin)).id }, now, copyEvent))

  await make("law session")
  expect((await lineOf("law session")).made).toMatchObject({
    title: "云溪县第十九届人民代表大会第三次会议",
    state: "arranged",
  })

  const august = `rhythm ${body.id} 8`
  const [first, second] = await Promise.all([make(august), make(august)])
  expect([first.isMade, second]).toEqual([true, first])
  await make(`rhythm ${body.id} 2`)
  const meetings = await db().meeting.findMany({
    where: { event: { bodyId: body.id } },
    include: { agenda: true },
    orderBy: { startsAt: "asc" },
  })
  expect(meetings.map(({ title, agenda }) => [title, agenda.length])).toEqual([
    ["县人大常委会第一次会议", 0],
    ["县人大常委会第四次会议", 3],
  ])
  const later = at("2028-09-01", "10:00")
  const states = async () => [(await lineOf(august, later)).state, (await lineOf("law accounts", later)).state]
  const [early, late] = meetings.map(({ eventId, id }) => ({ eventId, meetingId: id }))
  const press = async (meeting: typeof late, to: "doorsOpen" | "inSession" | "closed") =>
    accepted(await changeMeetingState(actor, { ...meeting, to }, later))
  expect(await states()).toEqual(["overdue", "overdue"])
  expect([(await lineOf(august)).made.toClose, (await lineOf("law accounts", later)).made.toClose]).toEqual([
    undefined,
    late.meetingId,
  ])
  expect((await standingOfYear(session.checker, year, later)).filter(({ made }) => made?.toClose)).toEqual([])
  const { id: participationId } = await db().participation.findFirstOrThrow({ where: { eventId: late.eventId } })
  const entry = { participationId, way: "list", at: later, scannedAt: later, receivedAt: later, byId: "", byName: "" }
  await db().register.create({
    data: { ...late, entries: { create: { ...entry, nonce: "in", number: 1, kind: "IN" } } },
  })
  expect(await states()).toEqual(["done", "done"])
  await db().registerEntry.create({
    data: { ...entry, meetingId: late.meetingId, nonce: "void", number: 2, kind: "VOID", voids: "in" },
  })
  await press(late, "doorsOpen")
  expect(await states()).toEqual(["overdue", "overdue"])
  await press(late, "inSession")
  expect(await states()).toEqual(["done", "done"])
  await press(early, "closed")
  const count = async (origin: string, eventId: string, counts: boolean, by = actor) =>
    codeOf(await countTopic(by, { lineId: (await lineOf(origin)).id, eventId, counts }, later))
  const [february, held] = meetings.map(({ eventId }) => eventId)
  expect(await count("law accounts", held, false, session.checker)).toBe("not_allowed")
  await count("law accounts", held, false)
  expect(await lineOf("law accounts", later)).toMatchObject({ state: "overdue", alike: [{ id: held }] })
  await count("law accounts", held, true)
  expect((await lineOf("law accounts", later)).state).toBe("done")
  expect(await count("law assets", february, true)).toBe("changed_meanwhile")
  const similar = await db().agendaItem.create({
    data: { meetingId: meetings[0].id, title: "国有资产汇报", position: 0 },
  })
  expect(await lineOf("law assets", later)).toMatchObject({ state: "planned", shownDay: "2028-10-01" })
  expect([await count("law assets", february, true), await count("law assets", february, true)]).toEqual([
    "accepted",
    "accepted",
  ])
  expect([(await lineOf("law assets", later)).state, (await lineOf(`rhythm ${body.id} 2`, later)).state]).toEqual([
    "done",
    "done",
  ])
  await db().agendaItem.delete({ where: { id: similar.id } })
  expect((await lineOf("law assets", later)).state).toBe("planned")
  await press(late, "closed")
  accepted(await changeMeetingState(actor, { ...late, to: "reopened", reason: "未召开" }, later))
  accepted(await callOffMeeting(actor, { meetingId: meetings[1].id, revision: meetings[1].revision }, now))
  expect([(await lineOf(august)).state, (await lineOf("law accounts")).state]).toEqual(["calledOff", "planned"])

  accepted(await deleteLine(actor, { lineId: (await lineOf("law filing")).id }, now))
  expect(accepted(await adoptProposal(actor, { year, origins: ["law filing"] }, when)).count).toBe(1)

  const work = lineInput.parse({
    lineId: "own-line",
    year,
    kind: "work",
    span: "quarter",
    day: "2028-05-09",
    title: "执法检查",
    unit: "法工委",
  })
  const { lineId } = work
  for (const _ of [1, 2]) accepted(await saveLine(actor, work, now))
  expect(codeOf(await saveLine(actor, { ...work, revision: 0, day: "2029-01-01" }, now))).toBe("line_outside_year")
  expect(codeOf(await saveLine(actor, { ...work, revision: 5 }, now))).toBe("changed_meanwhile")
  for (const _ of [1, 2]) accepted(await followLine(actor, followLineInput.parse({ lineId }), now))
  expect(await db().followUpItem.findMany()).toMatchObject([
    { title: "执法检查", sourceKind: "plan", due: "2028-06-30" },
  ])
  expect(codeOf(await tickLine(actor, { lineId, doneOn: "2027-11-20", result: "" }, now))).toBe("line_is_followed")

  // A checker reads the plan, but neither the meetings that they are no member of nor a leader's name.
  const read = await yearPageData(session.checker, year, now)
  expect(JSON.stringify(read)).not.toMatch(/第一次会议|李龚|体检/)
  expect(read.lines).toHaveLength(21)
  expect(codeOf(await deleteLine(session.checker, { lineId }, now))).toBe("not_allowed")
  expect(await yearPageData(await makeUser("door", "DOOR"), year, now)).toBeNull()

  const row = await db().yearLine.findUniqueOrThrow({ where: { id: lineId } })
  await db().yearLine.createMany({
    data: Array.from({ length: 70 }, (_, more) => ({
      ...row,
      id: `more-${more}`,
      span: "month",
      title: `第${more}项专题调研和执法检查`,
    })),
  })
  const sheet = accepted(await printYear(actor, yearPaperInput.parse({ paper: "sheet", day: "2028-01-01" }), when))
  const pages = await textOf(new Uint8Array(sheet.bytes))
  expect(pages).toHaveLength(1)
  expect(pages[0].boxes.map(({ text }) => text).join("")).toMatch(/第69项专题调研.*代表建议办理/)
})
