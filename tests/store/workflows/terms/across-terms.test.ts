import { afterAll, beforeAll, expect, test } from "vitest"
import { sittingBodies } from "@/lib/core/directory/queries/bodies"
import { offersFor } from "@/lib/core/directory/queries/offers"
import { peoplePage } from "@/lib/core/directory/queries/people"
import { personPage } from "@/lib/core/directory/queries/person"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import { takeBody } from "@/lib/core/directory/store/event-people"
import { issueLinksToMembers } from "@/lib/core/directory/store/standing-links"
import { createEvent } from "@/lib/core/events/store/create"
import { updateEvent } from "@/lib/core/events/store/update"
import { restoreMeeting } from "@/lib/core/meetings/store/cancel"
import { goneAmong } from "@/lib/day/attendance/queries/gone"
import { recordsFor } from "@/lib/deputies/deputy-record/queries/records"
import { recordView } from "@/lib/deputies/deputy-record/schema/inputs"
import { checkDay } from "@/lib/deputies/deputy-record/store/open"
import { deputiesOf } from "@/lib/deputies/suggestions/queries/deputies"
import { intakeOf } from "@/lib/deputies/suggestions/queries/items"
import type { UserActor } from "@/lib/kernel/actor"
import { followClock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { copyEvent } from "@/lib/workflows/event-file/store/import"
import { formStart } from "@/lib/workflows/small-meetings/queries/start"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { callOffMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { previewNewTerm } from "@/lib/workflows/terms/queries"
import { changeTerm } from "@/lib/workflows/terms/store/change"
import { bodyWith, sheetOf } from "@/tests/store/core/directory/office"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { accepted, codeOf } from "../publishing/flow"
import { at } from "../publishing/session"

freshDatabase()

const EARLY = at("2026-11-16", "10:00")
const LATE = at("2027-01-15", "10:00")
const SESSION = {
  title: "县十七届人大第五次会议",
  shortTitle: "",
  startsOn: "2026-12-01",
  endsOn: "2026-12-03",
  zone: "Asia/Shanghai",
}
let actor: UserActor
let old: Awaited<ReturnType<typeof bodyWith>>
let nextId: string
let eventId: string

/** Begins a term on 11 January, and returns its id. */
async function beginTerm(bodyId: string, term: string, list: string, now: Date): Promise<string> {
  const input = { bodyId, term, day: "2027-01-11", file: sheetOf(list), answers: {} }
  const { digest } = accepted(await previewNewTerm(actor, input, now))
  accepted(await changeTerm(actor, { ...input, digest }, now))
  return (await db().body.findFirstOrThrow({ where: { previousId: bodyId } })).id
}

beforeAll(async () => {
  followClock(EARLY.getTime())
  actor = await makeUser("admin", "ADMINISTRATOR")
  old = await bodyWith(actor, "县人大", "姓名\n郑宏\n秦芳", { kind: "congress", term: "第十七届" })
  const guests = await bodyWith(actor, "列席单位", "姓名,工作单位\n何丽萍,县教育局", { kind: "list" })
  eventId = accepted(await createEvent(actor, SESSION)).eventId
  accepted(await takeBody(actor, { eventId, bodyId: old.bodyId, category: "", own: true }))
  accepted(await takeBody(actor, { eventId, bodyId: guests.bodyId, category: "OBSERVER", own: false }))
  nextId = await beginTerm(old.bodyId, "第十八届", "姓名,工作单位\n秦芳,\n白玉山,县医院\n何丽萍,县教育局", EARLY)
})
afterAll(() => followClock(Date.now()))

test("a session is neither moved nor extended past its term", async () => {
  const move = (startsOn: string, endsOn: string) => updateEvent(actor, eventId, { ...SESSION, startsOn, endsOn })
  expect(codeOf(await move("2027-01-11", "2027-01-13"))).toBe("term_ended")
  accepted(await move("2027-01-08", "2027-01-10"))
  expect(codeOf(await move("2027-01-08", "2027-01-11"))).toBe("term_ended")
})

test("a copy is a session of the term of its days, and is offered the new list", async () => {
  const copy = accepted(
    await copyEvent(actor, { eventId, title: "县十七届人大第六次会议", startsOn: "2027-02-02" }, EARLY),
  )
  expect(await db().event.findUnique({ where: { id: copy.eventId } })).toMatchObject({
    bodyId: nextId,
    title: "县十八届人大第一次会议",
    settings: { term: "第十八届", sessionOfTerm: 1 },
  })
  const offers = await offersFor(actor, copy.eventId, EARLY)
  expect(offers.map(({ kind, name }) => `${kind} ${name}`).sort()).toEqual([
    "change 何丽萍",
    "join 白玉山",
    "leave 郑宏",
  ])
  expect(codeOf(await updateEvent(actor, copy.eventId, SESSION))).toBe("term_not_begun")
})

test.each([
  ["2027-01-10", true],
  ["2027-01-11", false],
])("on %s, a deputy who is not elected again is in office: %s", async (day, sits) => {
  const now = at(day, "10:00")
  const { bodyId, member } = old
  const leaver = member("郑宏")
  const people = await peoplePage(actor, directoryView.parse({ q: "郑宏" }), now)
  expect(people?.rows[0].bodies).toEqual(sits ? ["县人大"] : [])
  expect((await sittingBodies(actor, day)).some(({ id }) => id === bodyId)).toBe(sits)
  expect((await recordsFor(actor, recordView.parse({}), now))?.body.id).toBe(sits ? bodyId : nextId)
  expect((await checkDay(db(), [leaver], day, now)).ok).toBe(sits)
  const gone = await goneAmong(db(), [leaver.personId, member("秦芳").personId], now)
  expect([...gone.keys()]).toEqual(sits ? [] : [leaver.personId])
  const intake = await db().suggestionIntake.create({ data: { title: day, year: 2027, kind: "between", bodyId } })
  const deputies = (await deputiesOf(db(), intakeOf(intake), now)) ?? []
  expect(Object.fromEntries(deputies.map(({ name, inOffice }) => [name, inOffice]))).toEqual({ 郑宏: sits, 秦芳: true })
})

test("a board without a term name changes some days late", async () => {
  const { bodyId, member } = await bodyWith(actor, "Board", "Name\nAda Moss\nBen Okafor", { kind: "chairpersons" })
  const { id: roomId } = accepted(
    await addRoom(actor, { venue: "Office", name: "Boardroom", layout: "课桌式", capacity: 20 }),
  )
  const hold = (title: string, day: string, endDay = "") =>
    holdMeeting(actor, holdInput.parse({ bodyId, title, day, endDay, from: "09:00", to: "11:00", roomId }), EARLY)
  accepted(await hold("9th Board meeting", "2026-12-10"))
  const cancelled = accepted(await hold("10th Board meeting", "2027-02-10"))
  const current = async () => {
    const { revision } = await db().meeting.findUniqueOrThrow({ where: { id: cancelled.meetingId } })
    return { ...cancelled, revision }
  }
  accepted(await callOffMeeting(actor, await current(), EARLY))
  const body = await beginTerm(bodyId, "2027 term", "Name\nBen Okafor\nClara Lind", LATE)
  expect((await formStart(actor, { body }))?.form.title).toBe("1st Board meeting")
  expect((await personPage(actor, member("Ada Moss").personId, 1))?.memberships).toMatchObject([
    { untilDay: "2027-01-10" },
  ])
  expect(accepted(await issueLinksToMembers(actor, { bodyId }, LATE))).toEqual({ count: 0 })
  expect(codeOf(await restoreMeeting(actor, await current()))).toBe("term_ended")
  expect(codeOf(await hold("Retreat", "2027-01-10", "2027-01-11"))).toBe("term_ended")
})
