// @module-tag long
import { beforeAll, expect, it } from "vitest"
import { personPage } from "@/lib/core/directory/queries/person"
import { receiptLines } from "@/lib/core/notices/queries/receipts"
import { shownReach } from "@/lib/core/notices/rules/reach"
import { rosterFor } from "@/lib/core/people/queries/roster"
import { readRoll } from "@/lib/day/attendance/queries/roll"
import { enterAttendance } from "@/lib/day/attendance/store/enter"
import { filledIn, meetingInPlan } from "@/lib/follow-up/minutes/queries/meeting"
import type { UserActor } from "@/lib/kernel/actor"
import { clockAhead, shareClock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { planToPrint } from "@/lib/session/documents/queries/plan"
import { archivesOfYear } from "@/lib/workflows/archive/queries/list"
import { archivePageData } from "@/lib/workflows/archive/queries/page-data"
import { beginGathering } from "@/lib/workflows/archive/store/archive"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { tickLines } from "@/lib/workflows/by-hand/store/tick"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { meetingListPage } from "@/lib/workflows/small-meetings/queries/list"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { formOfMeeting } from "@/lib/workflows/small-meetings/queries/start"
import { readPastedNames } from "@/lib/workflows/small-meetings/rules/pasted-names"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { correctMeeting } from "@/lib/workflows/small-meetings/store/correct"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { enterPerson } from "@/lib/workflows/small-meetings/store/write-people"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { accepted } from "../publishing/flow"

freshDatabase()

const NOW = new Date("2027-03-01T01:00:00Z")
const LATER = new Date("2027-12-01T01:00:00Z")
let clerk: UserActor
let roomId: string

beforeAll(async () => {
  clerk = await makeUser("丁小满", "ADMINISTRATOR")
  roomId = accepted(await addRoom(clerk, { venue: "机关", name: "第三会议室", layout: "课桌式", capacity: 60 })).id
})

/** A meeting from 10:00 to 11:30 whose notice is sent. No channel reaches anybody. */
async function sent(day: string, names: string, more = {}) {
  const answers = Object.fromEntries(readPastedNames(names).names.map(({ key }) => [key, "new"]))
  const input = holdInput.parse({ title: "座谈会", day, from: "10:00", to: "11:30", roomId, names, answers, ...more })
  const { meetingId, eventId } = accepted(await holdMeeting(clerk, input, NOW))
  accepted(await sendMeetingNotice(clerk, { meetingId }, NOW))
  const placeOf = (name: string) => db().participation.findFirstOrThrow({ where: { eventId, person: { name } } })
  const lines = async (now: Date) => (await meetingPageFor(clerk, meetingId, "zh-CN", now)).lines
  return { meetingId, eventId, placeOf, lines }
}
const listed = async (when: "past" | "upcoming", id: string, now: Date) =>
  (await meetingListPage(clerk, { when, now })).lines.find((line) => line.id === id)

it("whoever is taken off a sent meeting is on none of its lists, and a member of the public stays on them", {
  tags: "ci",
}, async () => {
  const { meetingId, eventId, placeOf } = await sent("2027-04-01", "鄢永康、柯振华")
  const { id, personId } = await placeOf("柯振华")
  accepted(await inTransaction((tx) => enterPerson(tx, clerk, eventId, { name: "路思齐", category: "AUDITOR" })))
  const small = await smallMeetingFor(clerk, meetingId)
  const form = await formOfMeeting(clerk, small)
  const without = [personId]
  accepted(await correctMeeting(clerk, { ...form, without, meetingId, revision: small.meeting.revision }, NOW))
  expect(await db().participation.count({ where: { id } })).toBe(1)
  const lists = {
    papers: accepted(await planToPrint(clerk, eventId, "latest")).plan.people,
    drafts: accepted(await planToPrint(clerk, eventId, "draft")).plan.people,
    people: (await rosterFor(clerk, eventId)).rows,
    register: (await readRoll({ eventId, meetingId }, NOW)).people,
  }
  for (const [list, people] of Object.entries(lists)) {
    const names = people.map(({ name }) => name)
    expect.soft(names, list).toContain("鄢永康")
    expect.soft(names, list).not.toContain("柯振华")
  }
  for (const list of ["papers", "drafts", "people"])
    expect
      .soft(
        lists[list].map(({ name }) => name),
        list,
      )
      .toContain("路思齐")
  expect.soft((await personPage(clerk, (await placeOf("路思齐")).personId, 1)).events.rows).toHaveLength(1)
  expect((await personPage(clerk, personId, 1)).events.rows).toEqual([])
  expect((await personPage(clerk, personId, 1)).erasure).toEqual({ id, eventId })
  const earlier = { id: "00000000-0000-7000-8000-000000000000", eventId: (await sent("2027-03-31", "童立人")).eventId }
  await db().participation.create({ data: { ...earlier, personId, category: "DEPUTY" } })
  expect((await personPage(clerk, personId, 1)).erasure).toEqual(earlier)
})

it("a past meeting of which nobody was told has no tick, and one that is closed or cancelled is not coming", async () => {
  const { meetingId, eventId } = await sent("2027-04-02", "姚丽宁")
  expect.soft((await listed("past", meetingId, LATER))?.state).toBe("unreached")
  const during = new Date("2027-04-02T02:30:00Z")
  await db().meetingState.create({ data: { meetingId, eventId, phase: "closed", since: during } })
  expect.soft(await listed("upcoming", meetingId, during)).toBeUndefined()
  expect.soft(await listed("past", meetingId, during)).toBeDefined()
  const other = await sent("2027-04-06", "方振旭")
  await db().meeting.update({ where: { id: other.meetingId }, data: { cancelledAt: NOW } })
  expect(await listed("upcoming", other.meetingId, NOW)).toBeUndefined()
})

it("an archive that is behind is so in the list and on the meeting's page, and its tasks have the product's time", async () => {
  const ahead = clockAhead()
  shareClock(NOW.getTime() - Date.now())
  const { eventId, lines } = await sent("2027-04-07", "刘俊斌").finally(() => shareClock(ahead))
  accepted(await beginGathering(clerk, { eventId }, LATER))
  const row = async () => (await archivesOfYear(clerk, "2027-12-01", { now: LATER, locale: "zh-CN" })).rows[0]
  const line = async () => (await lines(LATER)).find(({ text }) => text.includes("整理"))
  expect.soft(await row()).toMatchObject({ id: eventId, state: "filed" })
  expect.soft(await line()).toMatchObject({ state: "done" })
  await db().archiveItem.deleteMany({ where: { eventId, key: "documents list" } })
  await db().archive.update({ where: { eventId }, data: { missing: Array(9).fill("缺") } })
  const { missing } = await archivePageData(clerk, eventId, { now: LATER, locale: "zh-CN" })
  expect.soft(await row()).toMatchObject({ state: "behind", missing: missing.length })
  expect.soft(await line()).toMatchObject({ state: "attention" })
  expect((await db().task.findFirstOrThrow({ where: { eventId } })).createdAt.toISOString()).toMatch(/^2027-03-01/)
})

it.each([true, false])("minutes do not name a member who has left office (register: %s)", async (hasRegister) => {
  const [day, stays, goes] = hasRegister ? ["2027-04-08", "贺兰舟", "闵志远"] : ["2027-04-09", "康永敏", "茅思远"]
  const { meetingId, eventId, placeOf, lines } = await sent(day, `${stays}、${goes}`)
  const now = new Date(`${day}T03:00:00Z`)
  const participationIds = [(await placeOf(stays)).id, (await placeOf(goes)).id]
  const came = { participationIds, kind: "IN", way: "paper", time: "09:50", reason: "签到表" } as const
  if (hasRegister) accepted(await enterAttendance(clerk, { eventId, meetingId, ...came }, now))
  const { id: bodyId } = await db().body.create({ data: { name: `常委会${day}`, kind: "standing" } })
  await db().event.update({ where: { id: eventId }, data: { bodyId, draftRevision: { increment: 1 } } })
  const { personId } = await placeOf(goes)
  await db().bodyMember.create({ data: { bodyId, personId, fromDay: "2026-01-01", untilDay: "2027-03-31" } })
  const inPlan = await meetingInPlan(db(), (await smallMeetingFor(clerk, meetingId)).event, meetingId)
  expect.soft((await filledIn(db(), inPlan, now)).head).toMatchObject({ present: stays, leave: "", absent: "" })
  expect((await lines(now)).map(({ text }) => text).join()).toContain("另有 1 人已离任")
})

it("a reporter who is not on the list is named", async () => {
  const agenda =
    "听取甲报告（报告人：副县长茅思齐）\n听取乙报告（报告人：局长韩立春）\n听取丙报告（报告人：县财政局局长）"
  const { lines } = await sent("2027-04-12", "韩立春", { agenda })
  expect((await lines(NOW)).find(({ label }) => label === "议程")).toMatchObject({
    state: "attention",
    text: expect.stringMatching(/不在参加人员中：副县长茅思齐$/),
  })
})

it("a text in the group is a message, and no acknowledgement", async () => {
  const { eventId } = await sent("2027-04-13", "沈建华、朱建华")
  const [{ round }] = (await untoldFor(clerk, NOW, eventId)).matters
  accepted(await tickLines(clerk, { round, how: "group", via: "" }, NOW))
  expect((await receiptLines(db(), eventId, null)).map(shownReach)).toEqual(["mailed", "mailed"])
})

it("a change is urgent only shortly before its meeting, and waits for no check after it", async () => {
  const { eventId } = await sent("2027-04-14", "秦建华")
  const colleague = await makeUser("裴文静", "ADMINISTRATOR")
  const waits = async (now: Date) => (await waitingFor(colleague, now)).filter(({ code }) => code === "change_to_check")
  await db().planVersion.updateMany({ where: { eventId }, data: { urgent: true, checkedAt: null } })
  // Without a reason for going ahead of a check, it went out where nobody checks.
  expect.soft(await waits(NOW)).toEqual([])
  await db().planVersion.updateMany({ where: { eventId }, data: { note: "来不及核对" } })
  const early = { sentence: "丁小满提出的变动待核对", due: new Date("2027-04-14T02:00:00Z") }
  expect.soft(await waits(NOW)).toMatchObject([early])
  expect.soft(await waits(new Date("2027-04-14T00:00:00Z"))).toMatchObject([{ sentence: "丁小满提出的紧急变动待核对" }])
  expect(await waits(new Date("2027-04-14T05:00:00Z"))).toEqual([])
})

it("a meeting has no tick while somebody does not know of its change", async () => {
  const { meetingId, eventId } = await sent("2027-04-15", "阮文清、骆家明")
  const state = async (now = NOW) => (await listed(now === NOW ? "upcoming" : "past", meetingId, now))?.state
  const tell = async () => {
    const [{ round }] = (await untoldFor(clerk, NOW, eventId)).matters
    accepted(await tickLines(clerk, { round, how: "group", via: "" }, NOW))
  }
  const move = async (day: string) => {
    const small = await smallMeetingFor(clerk, meetingId)
    const form = { ...(await formOfMeeting(clerk, small)), day, meetingId, revision: small.meeting.revision }
    accepted(await correctMeeting(clerk, form, NOW))
  }
  await tell()
  expect(await state()).toBe("sent")
  await move("2027-04-16")
  expect.soft([await state(), await state(LATER)]).toEqual(["unreached", "unreached"])
  await tell()
  expect(await state()).toBe("sent")
  // As when a change is kept because its room waits for approval.
  await db().meeting.update({ where: { id: meetingId }, data: { startsAt: new Date("2027-04-16T01:00:00Z") } })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  expect(await state()).toBe("changed")
})

it("meetings whose notice has not gone out close up after a cancelled one, and make room for an earlier one", async () => {
  const members = { create: { person: { create: { name: "罗建明" } } } }
  const { id: bodyId } = await db().body.create({ data: { name: "常委会", kind: "standing", members } })
  const hold = (day: string, number: number) => {
    const form = { title: `常委会第${number}次会议`, day: `2027-${day}`, from: "10:00", to: "11:30", roomId, bodyId }
    return holdMeeting(clerk, holdInput.parse(form), NOW)
  }
  const callOff = async ({ meetingId }: { meetingId: string }) => {
    const { revision } = (await smallMeetingFor(clerk, meetingId)).meeting
    accepted(await callOffMeeting(clerk, { meetingId, revision }, NOW))
  }
  const series = async () => {
    const where = { cancelledAt: null, event: { bodyId } }
    const held = await db().meeting.findMany({ where, include: { event: true }, orderBy: { startsAt: "asc" } })
    for (const { title, event } of held)
      expect([title, event.title]).toEqual(Array(2).fill(`常委会第${event.number}次会议`))
    return held.map(({ event }) => `${event.startsOn.slice(5)} ${event.number}`).join()
  }
  const may = accepted(await hold("05-10", 40))
  accepted(await hold("07-12", 41))
  const september = accepted(await hold("09-13", 42))
  await callOff(may)
  expect(await series()).toBe("07-12 40,09-13 41")
  accepted(await hold("05-11", 40))
  expect(await series()).toBe("05-11 40,07-12 41,09-13 42")
  const june = accepted(await hold("06-15", 43))
  expect(await series()).toBe("05-11 40,06-15 41,07-12 42,09-13 43")
  accepted(await sendMeetingNotice(clerk, september, NOW))
  expect(await hold("05-20", 41)).toMatchObject({ refusal: { code: "number_taken" } })
  await callOff(june)
  expect(await series()).toBe("05-11 40,07-12 41,09-13 43")
  accepted(await hold("05-20", 41))
  expect(await series()).toBe("05-11 40,05-20 41,07-12 42,09-13 43")
})
