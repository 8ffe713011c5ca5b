// @module-tag long
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest"
import { membersOn } from "@/lib/core/directory/queries/bodies"
import { archiveBody } from "@/lib/core/directory/store/bodies"
import { setEventBody } from "@/lib/core/directory/store/event-people"
import { createEvent } from "@/lib/core/events/store/create"
import { lockEvent } from "@/lib/core/events/store/lock"
import { writeEventDetails } from "@/lib/core/events/store/update"
import { unitAndPost } from "@/lib/core/people/rules/unit-and-post"
import type { UserActor } from "@/lib/kernel/actor"
import { followClock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { copyEvent } from "@/lib/workflows/event-file/store/import"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { formStart } from "@/lib/workflows/small-meetings/queries/start"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { printMeetingPapers } from "@/lib/workflows/small-meetings/store/print"
import { previewNewTerm } from "@/lib/workflows/terms/queries"
import { changeTerm } from "@/lib/workflows/terms/store/change"
import { isInUndoneStep } from "@/lib/workflows/undo/queries/list"
import { makeLine } from "@/lib/workflows/year/store/become"
import { bodyWith, importInto, sheetOf } from "@/tests/store/core/directory/office"
import { call, tokenOf } from "@/tests/support/api/client"
import { freshDatabase } from "@/tests/support/database"
import { barrier, deadlocks, untilWaiting } from "@/tests/support/locks"
import { textOf } from "@/tests/support/pdf-text"
import { newestStep, turnStep } from "@/tests/support/row-steps"
import { makeUser } from "@/tests/support/users"
import { accepted, codeOf } from "../publishing/flow"
import { at } from "../publishing/session"

freshDatabase({ reuse: false })

const BEFORE = at("2026-11-16", "10:00")
const NOW = at("2027-01-11", "10:00")
let actor: UserActor
let roomId: string

beforeAll(async () => {
  actor = await makeUser("admin", "ADMINISTRATOR")
  roomId = accepted(await addRoom(actor, { venue: "机关", name: "第三会议室", layout: "课桌式", capacity: 20 })).id
})

beforeEach(() => followClock(BEFORE.getTime()))
afterAll(() => followClock(Date.now()))

const hold = (bodyId: string, title: string, day: string) =>
  holdMeeting(actor, holdInput.parse({ bodyId, title, day, from: "09:00", to: "11:00", roomId }), BEFORE)

/** The title, the chair and the members of the meeting on a day. */
async function meetingOn(startsOn: string): Promise<string[]> {
  const { eventId, title, chairText } = await db().meeting.findFirstOrThrow({ where: { event: { startsOn } } })
  const places = await db().participation.findMany({
    where: { eventId, category: "DEPUTY" },
    include: { person: true },
    orderBy: { rank: "asc" },
  })
  return [title, chairText, ...places.map(({ person, duty }) => person.name + duty)]
}

async function planLine(bodyId: string, day: string): Promise<() => ReturnType<typeof makeLine>> {
  const time = { year: 2027, span: "day", day, days: 1, from: "09:00", to: "11:00", createdAt: BEFORE }
  const words = { title: "例会", note: "", unit: "", owner: "" }
  await db().yearLine.create({ data: { ...time, ...words, id: day, bodyId, kind: "meeting", source: "rhythm" } })
  return () => makeLine(actor, { lineId: day }, NOW, copyEvent)
}

test("a new term takes the coming meetings and the plan, leaves last year's papers, and can be undone", async () => {
  const oldList = "姓名,机构内职务,排名,工作单位,职务\n郑宏,主任,1,县委,书记\n秦芳,委员,2,县财政局,局长"
  const { bodyId, member } = await bodyWith(actor, "县人大常委会", oldList, { term: "第十七届" })
  const past = accepted(await hold(bodyId, "十七届常委会第38次会议", "2026-11-26"))
  const coming = accepted(await hold(bodyId, "十七届常委会第39次会议", "2027-01-21"))
  for (const meeting of [past, coming]) accepted(await sendMeetingNotice(actor, meeting, BEFORE))
  accepted(await changeMeetingState(actor, { ...past, to: "closed" }, at("2026-11-26", "11:00")))
  const { personId } = member("郑宏")
  const { id: ownerId } = await db().participation.findFirstOrThrow({ where: { eventId: past.eventId, personId } })
  await db().task.updateMany({
    where: { eventId: past.eventId, kind: "MATERIALS" },
    data: { ownerId, title: "审签材料", status: "OPEN" },
  })
  await db().standingLink.create({ data: { personId, tokenHash: "hash", createdById: actor.id, createdAt: BEFORE } })
  const make = await planLine(bodyId, "2027-02-25")
  async function papers(): Promise<string> {
    const { bytes } = accepted(await printMeetingPapers(actor, past.meetingId, { now: NOW, locale: "zh-CN" }))
    return (await textOf(bytes)).flatMap(({ boxes }) => boxes.map(({ text }) => text)).join("")
  }
  followClock(NOW.getTime())
  const printed = await papers()
  expect(printed).toContain("县财政局")

  const file = sheetOf("姓名,机构内职务,排名,工作单位及职务\n秦芳,主任,1,县委副书记\n白玉山,委员,2,县医院院长")
  const input = { bodyId, term: "第十八届", day: "2027-01-11", file, answers: {} }
  const { notes, digest } = accepted(await previewNewTerm(actor, input, NOW))
  expect(Object.fromEntries(notes.map(({ code, data }) => [code, data?.names?.list]))).toMatchObject({
    term_stay: ["秦芳 · 主任 · 1"],
    term_join: ["白玉山 · 委员 · 2"],
    term_leave: ["郑宏"],
    term_tasks: ["郑宏 · 十七届常委会第38次会议 · 审签材料"],
    term_links: ["郑宏"],
  })
  accepted(await changeTerm(actor, { ...input, digest }, NOW))
  const step = await newestStep()
  const members = ["秦芳", "秦芳主任", "白玉山委员"]
  expect(await meetingOn("2027-01-21")).toEqual(["十八届常委会第1次会议", ...members])
  expect(await papers()).toBe(printed)
  expect((await membersOn(actor, bodyId, "2027-01-10")).map(({ post }) => post)).toEqual(["书记", "局长"])
  expect(codeOf(await changeTerm(actor, { ...input, digest }, NOW))).toBe("term_has_successor")

  accepted(await turnStep(actor, step))
  expect(await meetingOn("2027-01-21")).toEqual(["十七届常委会第39次会议", "郑宏", "郑宏主任", "秦芳委员"])
  expect(await db().body.findMany({ where: { name: "县人大常委会" } })).toMatchObject([
    { id: bodyId, archivedAt: null },
  ])
  accepted(await turnStep(actor, step, true))
  expect(await meetingOn("2027-01-21")).toEqual(["十八届常委会第1次会议", ...members])
  expect(await papers()).toBe(printed)

  accepted(await make())
  expect(await meetingOn("2027-02-25")).toEqual(["十八届常委会第2次会议", ...members])
  expect(codeOf(await turnStep(actor, step))).toBe("term_has_meetings")
})

test("an archived body gets no meeting, and the plan finds a successor that was made by hand", async () => {
  const { bodyId } = await bodyWith(actor, "财经委", "姓名\n江涛", { kind: "committee", term: "第三届" })
  accepted(await hold(bodyId, "三届财经委第9次会议", "2026-12-15"))
  const eventOn = async (day: string) =>
    accepted(
      await createEvent(actor, {
        title: `年会 ${day}`,
        shortTitle: "",
        startsOn: day,
        endsOn: day,
        zone: "Asia/Shanghai",
      }),
    ).eventId
  const eventId = await eventOn("2026-12-16")
  accepted(await setEventBody(actor, { eventId, bodyId }))
  const make = await planLine(bodyId, "2027-03-10")
  accepted(await archiveBody(actor, { bodyId, archived: true }, NOW))
  const tries = [
    await hold(bodyId, "三届财经委第10次会议", "2027-03-10"),
    await make(),
    await copyEvent(actor, { eventId, title: "年会", startsOn: "2027-03-11" }, NOW),
    await setEventBody(actor, { eventId: await eventOn("2027-03-12"), bodyId }),
  ]
  expect(tries.map((outcome) => codeOf(outcome))).toEqual(Array(4).fill("term_ended"))
  await bodyWith(actor, "财经委", "姓名\n欧阳静", { kind: "committee", term: "第四届" })
  accepted(await make())
  expect(await meetingOn("2027-03-10")).toEqual(["四届财经委第1次会议", "欧阳静", "欧阳静"])
})

test("one column of unit and post replaces both, for a member and for somebody of the directory", async () => {
  const { bodyId } = await bodyWith(actor, "法制委", "姓名,工作单位,职务\n马文才,县司法局,局长\n何丽萍,县教育局,局长", {
    kind: "list",
  })
  await importInto(actor, bodyId, "姓名,工作单位及职务\n马文才,城关镇党委书记")
  await bodyWith(actor, "社会委", "姓名,工作单位及职务\n何丽萍,县妇联主席", { kind: "list" })
  expect((await membersOn(actor, bodyId, "2027-01-10")).map(unitAndPost)).toEqual(["城关镇党委书记", "县妇联主席"])
})

test("the next meeting takes the number of a body's only one that was cancelled", async () => {
  const { bodyId } = await bodyWith(actor, "主任会议", "姓名\n孙立军", { kind: "list" })
  const { meetingId } = accepted(await hold(bodyId, "第七十二次主任会议", "2027-03-17"))
  const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  accepted(await callOffMeeting(actor, { meetingId, revision }, NOW))
  for (const address of [{ body: bodyId }, { after: meetingId }])
    expect((await formStart(actor, address)).form.title).toBe("第七十二次主任会议")
})

/** A committee of one member, and the change of its term. */
async function committeeBeforeChange(
  name: string,
  member: string,
): Promise<{ bodyId: string; change: () => ReturnType<typeof changeTerm> }> {
  const list = `姓名\n${member}`
  const { bodyId } = await bodyWith(actor, name, list, { kind: "committee", term: "第三届" })
  const input = { bodyId, term: "第四届", day: "2027-01-11", file: sheetOf(list), answers: {} }
  const change = async (): ReturnType<typeof changeTerm> => {
    const { digest } = accepted(await previewNewTerm(actor, input, NOW))
    return changeTerm(actor, { ...input, digest }, NOW)
  }
  return { bodyId, change }
}

test("the API ends a membership with its term and notes that, but an edit does not store the day", async () => {
  const { bodyId, change } = await committeeBeforeChange("民侨委", "司马岚")
  const token = await tokenOf(actor, { writes: true }, BEFORE)
  const [{ id, revision }] = (await call(token, `GET /memberships?bodyId=${bodyId}`)).body.data
  accepted(await change())
  const { body: ended } = await call(token, `GET /memberships/${id}`)
  expect(ended.untilDay).toBe("2027-01-10")
  expect(ended.revision).toBeGreaterThan(revision)
  await call(token, `PATCH /memberships/${id}`, { role: "委员" })
  expect(await db().bodyMember.findUnique({ where: { id } })).toMatchObject({ role: "委员", untilDay: null })
})

test("the pages of a new term can tell that it was undone", async () => {
  const { bodyId, change } = await committeeBeforeChange("环资委", "上官澄")
  accepted(await change())
  const { id } = await db().body.findFirstOrThrow({ where: { previousId: bodyId } })
  expect(await isInUndoneStep(actor, id)).toBe(false)
  accepted(await turnStep(actor, await newestStep()))
  expect(await isInUndoneStep(actor, id)).toBe(true)
})

test("an event gets new days during a change of term without a deadlock", async () => {
  const { bodyId, change } = await committeeBeforeChange("预算工委", "诸葛衡")
  const details = {
    title: "预算年会",
    shortTitle: "",
    startsOn: "2027-06-01",
    endsOn: "2027-06-01",
    zone: "Asia/Shanghai",
  }
  const { eventId } = accepted(await createEvent(actor, details))
  accepted(await setEventBody(actor, { eventId, bodyId }))
  const gate = barrier()
  const lengthened = inTransaction(async (tx) => {
    await lockEvent(tx, actor, eventId)
    await gate.pass()
    return writeEventDetails(tx, actor, eventId, { ...details, endsOn: "2027-06-02" })
  })
  await gate.reached
  const changed = change()
  await untilWaiting(1).finally(gate.open)
  accepted(await lengthened)
  accepted(await changed)
  expect(await deadlocks()).toBe(0)
})
