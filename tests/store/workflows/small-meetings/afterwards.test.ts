// @module-tag long
import { beforeAll, expect, test } from "vitest"
import { endMember } from "@/lib/core/directory/store/members"
import { bookFor } from "@/lib/day/attendance/queries/book"
import { enterAttendance } from "@/lib/day/attendance/store/enter"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { draftLetter, sendLetter, signLetter } from "@/lib/session/letters/store/letters"
import { archivePageData } from "@/lib/workflows/archive/queries/page-data"
import { beginGathering } from "@/lib/workflows/archive/store/archive"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { readPastedNames } from "@/lib/workflows/small-meetings/rules/pasted-names"
import { holdInput } from "@/lib/workflows/small-meetings/schema"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { callOffMeeting } from "@/lib/workflows/small-meetings/store/call-off"
import { holdMeeting } from "@/lib/workflows/small-meetings/store/hold"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { freshDatabase } from "@/tests/support/database"
import { makeChange } from "@/tests/support/late-change"
import { makeUser } from "@/tests/support/users"
import { accepted } from "../publishing/flow"
import { at } from "../publishing/session"

freshDatabase()

const NOW = at("2027-03-01", "09:00")
let clerk: UserActor
let roomId: string
let count = 0

beforeAll(async () => {
  clerk = await makeUser("丁小满", "ADMINISTRATOR")
  roomId = accepted(await addRoom(clerk, { venue: "机关", name: "第三会议室", layout: "课桌式", capacity: 60 })).id
})

/** A meeting from 10:00 to 11:30 for 邵建勋 and 聂远航, whose notice is sent. */
async function held() {
  const day = `2027-03-${15 + count++}`
  const names = "邵建勋、聂远航"
  const answers = Object.fromEntries(readPastedNames(names).names.map(({ key }) => [key, "new"]))
  const form = holdInput.parse({ title: "座谈会", day, from: "10:00", to: "11:30", roomId, names, answers })
  const { meetingId, eventId } = accepted(await holdMeeting(clerk, form, NOW))
  const input = { eventId, meetingId }
  accepted(await sendMeetingNotice(clerk, { meetingId }, NOW))
  const placeOf = (name: string) => db().participation.findFirstOrThrow({ where: { eventId, person: { name } } })
  const [present, absent] = [await placeOf("邵建勋"), await placeOf("聂远航")]
  const came = { participationIds: [present.id], kind: "IN", way: "paper", time: "09:50", reason: "签到表" } as const
  const turn = async (to: string, time: string, end = "11:30") =>
    accepted(await changeMeetingState(clerk, { ...input, to, reason: "补假", time: end }, at(day, time)))
  const leave = async (scope: string, time: string) => {
    const happened = { what: "leave", who: absent.id, scope, reason: "住院", approvedBy: "主任" }
    const asked = changeInput.parse({ eventId, happened })
    accepted(await makeChange(clerk, asked, at(day, time)))
  }
  const line = async (label: string) =>
    (await meetingPageFor(clerk, meetingId, "zh-CN", at(day, "18:00"))).lines.find((own) => own.label === label)
  return {
    ...input,
    day,
    absent,
    turn,
    leave,
    line,
    checkIn: async () => accepted(await enterAttendance(clerk, { ...input, ...came }, at(day, "11:00"))),
    away: async () =>
      (await bookFor(clerk, input, at(day, "18:00"))).lines.flatMap(({ person }) => (person.away ? person.name : [])),
  }
}

test.each([
  ["event", true],
  ["day", true],
  ["event", false],
])("leave from the %s that is entered after the meeting counts (reopened: %s)", async (part, reopened) => {
  const { day, checkIn, turn, leave, away, line } = await held()
  await checkIn()
  if (reopened) {
    await turn("closed", "11:35")
    await turn("reopened", "14:00")
  }
  await leave(part === "day" ? `day:${day}` : part, "14:05")
  await turn("closed", "14:10")
  expect.soft(await away()).toEqual(["聂远航"])
  expect((await line("人员")).text).toContain("请假 1")
})

test("leave that is taken back while the meeting is open again stays taken back", async () => {
  const { day, absent, checkIn, turn, leave, away } = await held()
  await leave("event", "08:00")
  await checkIn()
  await turn("closed", "11:35")
  await turn("reopened", "14:00")
  await db().presence.updateMany({ where: { participationId: absent.id }, data: { endedAt: at(day, "14:05") } })
  await turn("closed", "14:10")
  expect(await away()).toEqual([])
})

test("nobody is called to a meeting that is over", async () => {
  const { eventId, leave } = await held()
  await leave("event", "14:05")
  expect(await db().planVersion.count({ where: { eventId, status: "PUBLISHED" } })).toBe(2)
  expect(await db().notice.findMany({ where: { eventId }, select: { title: true } })).toEqual([
    { title: expect.stringContaining("会议通知") },
  ])
})

test("nobody is left to be told of a meeting that is over or closed", async () => {
  const { eventId, day, turn } = await held()
  const untold = async (time: string) => (await untoldFor(clerk, at(day, time), eventId)).people
  expect([await untold("11:20"), await untold("11:40")]).toEqual([2, 0])
  await turn("closed", "11:15", "11:10")
  expect(await untold("11:20")).toBe(0)
})

test("the page of a past meeting claims no attendance that was not recorded", async () => {
  const kept = await held()
  await kept.checkIn()
  expect.soft(await kept.line("出勤")).toMatchObject({ state: "none", text: "登记散会后按签到记入" })
  await kept.turn("closed", "11:35")
  expect.soft(await kept.line("出勤")).toMatchObject({ state: "done", text: "已记入出勤记录" })
  expect.soft((await kept.line("人员")).text).toBe("按名单：出席 2")
  const unkept = await held()
  await unkept.turn("closed", "11:35")
  expect((await unkept.line("出勤")).text).toBe("无人签到，未记入出勤记录")
})

test("an archive is behind only when a member has left before its meeting", async () => {
  const { eventId, day, absent } = await held()
  const { id: bodyId } = await db().body.create({ data: { name: "常委会", kind: "standing" } })
  const { id: memberId } = await db().bodyMember.create({ data: { bodyId, personId: absent.personId } })
  const now = at("2027-04-02", "09:00")
  accepted(await beginGathering(clerk, { eventId }, now))
  const isBehind = async () => (await archivePageData(clerk, eventId, { now, locale: "zh-CN" })).isBehind
  accepted(await endMember(clerk, { memberId, untilDay: day }))
  expect(await isBehind()).toBe(false)
  accepted(await endMember(clerk, { memberId, untilDay: "2027-03-02" }))
  expect(await isBehind()).toBe(true)
})

test.each([
  ["closed", []],
  ["called off", [expect.stringMatching(/^会议取消通知/)]],
  ["cancelled by letter", [expect.stringMatching(/取消.*号）$/), expect.stringMatching(/^会议通知/)]],
])("the official notice of a meeting that is %s is no longer to be passed on", async (fate, left) => {
  const { eventId, meetingId, day, turn } = await held()
  const signer = await makeUser(`签发人${day}`, "ADMINISTRATOR")
  const send = async (kind: "meeting" | "cancelled") => {
    const { letterId } = accepted(await draftLetter(clerk, { eventId, kind, meetingId }))
    const head = JSON.stringify({ issuer: "云溪县人大常委会办公室", series: "云人常办", reason: "另有安排" })
    await db().$executeRaw`UPDATE "Letter" SET content = content || ${head}::jsonb WHERE id = ${letterId}`
    accepted(await signLetter(signer, { eventId, letterId, revision: 0 }, NOW))
    accepted(await sendLetter(clerk, { eventId, letterId, revision: 0 }, NOW))
  }
  const untold = async () => (await untoldFor(clerk, at(day, "11:20"), eventId)).matters.map(({ title }) => title)
  await send("meeting")
  expect(await untold()).toHaveLength(2)
  const { revision } = (await smallMeetingFor(clerk, meetingId)).meeting
  if (fate === "closed") await turn("closed", "11:15", "11:10")
  else if (fate === "called off") accepted(await callOffMeeting(clerk, { meetingId, revision }, NOW))
  else await send("cancelled")
  const titles = await untold()
  expect([titles.length, titles]).toEqual([left.length, expect.arrayContaining(left)])
})

test("whoever has been given leave is told so without urgency", async () => {
  const { eventId, day, absent, leave } = await held()
  await leave("event", "08:00")
  const lines = (await untoldFor(clerk, at(day, "08:05"), eventId)).matters.flatMap(({ open }) => open)
  expect(lines.find(({ participationId }) => participationId === absent.id)).toMatchObject({
    urgent: false,
    words: { title: expect.stringMatching(/^无需到会通知/) },
  })
})
