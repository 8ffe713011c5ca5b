// @module-tag long
import { beforeAll, beforeEach, expect, test, vi } from "vitest"
import { undoOrRedoAction } from "@/app/(office)/events/[eventId]/history/actions"
import { saveAgendaAction } from "@/app/(office)/meetings/[meetingId]/agenda/actions"
import { setAgenda } from "@/lib/core/meetings/store/agenda"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { loadAgendaTable, previewAgenda } from "@/lib/workflows/small-meetings/queries/agenda"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { previewMeeting } from "@/lib/workflows/small-meetings/queries/preview"
import { isNoticeOutdated } from "@/lib/workflows/small-meetings/queries/unsent"
import { NOBODY, partyName, partyOf } from "@/lib/workflows/small-meetings/rules/agenda-parties"
import { waitingList } from "@/lib/workflows/small-meetings/rules/waiting-list"
import { previewInput } from "@/lib/workflows/small-meetings/schema"
import { saveAgendaInput } from "@/lib/workflows/small-meetings/schema/agenda"
import { saveAgenda } from "@/lib/workflows/small-meetings/store/agenda"
import { sendMeetingNotice } from "@/lib/workflows/small-meetings/store/announce"
import { addRoom } from "@/lib/workflows/small-meetings/store/office"
import { printWaitingList } from "@/lib/workflows/small-meetings/store/waiting-list"
import { rowStepsFor } from "@/lib/workflows/undo/queries/list"
import { keepRows } from "@/tests/support/actions/kept-world"
import { freshDatabase } from "@/tests/support/database"
import { accepted, MONDAY, refusalOf, type SmallOffice, smallOffice } from "@/tests/support/small-office"
import { AGENDA } from "@/tests/support/unit-agenda"
import { UNITS } from "@/tests/support/unit-office"
import { makeUser } from "@/tests/support/users"
import { press } from "../late-change/walk/ways"
import { signedIn } from "./sent-meeting"

freshDatabase()

let office: SmallOffice
let roomId: string
let kept: Awaited<ReturnType<typeof keepRows>>

beforeAll(async () => {
  office = await smallOffice("区政府办公室", ["周建国", "李明华"])
  roomId = accepted(await addRoom(office.admin, { venue: "机关", layout: "回形", name: "常务会议室", capacity: 30 })).id
  await db().unit.createMany({ data: UNITS.map(([name]) => ({ name })) })
  await db().person.createMany({ data: UNITS.map(([unit, name, post]) => ({ name, unit, post })) })
  kept = await keepRows()
})
beforeEach(() => kept.restore())

async function executiveMeeting(form: object = {}) {
  const { admin } = office
  const { meetingId, eventId } = await office.hold({ from: "09:00", to: "11:30", roomId, ...form })
  const load = async () => loadAgendaTable(admin, await smallMeetingFor(admin, meetingId), MONDAY)
  const table = async () => (await load()).table
  const input = async (rows: object[], more: object = {}) =>
    saveAgendaInput.parse({ meetingId, revision: (await table()).revision, rows, ...more })
  return {
    ...office,
    ...{ meetingId, eventId, table, input },
    save: async (rows: object[], more?: object) => refusalOf(await saveAgenda(admin, await input(rows, more), MONDAY)),
    paste: async (text: string) => accepted(await previewAgenda(admin, { meetingId, text }, MONDAY)).rows,
    people: async () =>
      (await table()).rows.map((row) =>
        [row.reporters, row.attendees].map((all) => all.map(partyName).join()).join("|"),
      ),
    calls: async () =>
      Object.fromEntries(
        (await table()).places.map((place) => [partyName(partyOf(place)), place.call?.agendaItems.join() ?? "whole"]),
      ),
    async waiting() {
      const loaded = await load()
      return waitingList(loaded.table, loaded.placeRows, wordsFor("zh-CN", "agendaTable"), "zh-CN").rows.map((row) =>
        row.join("|"),
      )
    },
  }
}

const PEOPLE = [
  "区应急管理局|",
  "区教育局|区公安分局,区住房和城乡建设局",
  "区审计局|区城投集团,青山镇",
  "区住房和城乡建设局|区城市管理局,东湖街道",
  "区水务局|区应急管理局,白沙镇",
]

test.each(["form", "table"])(
  "an agenda pasted into the %s gives each unit one seated place and its items",
  async (way) => {
    const meeting = await executiveMeeting(way === "form" ? { agenda: AGENDA } : {})
    if (way === "table") expect(await meeting.save(await meeting.paste(AGENDA))).toBe("ok")
    expect(await meeting.people()).toEqual(PEOPLE)
    expect(await meeting.calls()).toMatchObject({
      周建国: "whole",
      区应急管理局: "1,5",
      区住房和城乡建设局: "2,4",
      白沙镇: "5",
    })
    expect(await db().participation.count({ where: { forUnit: { not: "" }, category: "OBSERVER" } })).toBe(11)
    expect(await db().seatAssignment.count()).toBe(13)
    expect((await meeting.waiting()).slice(-3)).toEqual([
      "5|研究防汛物资采购事宜|10:55|汇报|区水务局|未报||10:45",
      "|||列席|区应急管理局|未报||09:00",
      "|||列席|白沙镇|未报||10:45",
    ])
    await meeting.correct(meeting.meetingId, { note: "请带材料" })
    expect(await meeting.people()).toEqual(PEOPLE)
  },
)

test("people move with their items also when titles repeat, and whoever has no item left goes unless they are kept", async () => {
  const { save, table, calls, people } = await executiveMeeting({
    agenda: "汇报工作（区教育局汇报）\n汇报工作（区审计局汇报，李明华列席）\n其他（区水务局汇报；列席：青山镇）",
  })
  const [first, second, third] = (await table()).rows
  expect(await save([second, first], { stays: { [third.attendees[0].placeId]: true } })).toBe("ok")
  expect(await people()).toEqual(["区审计局|李明华", "区教育局|"])
  expect(await calls()).toEqual({ 周建国: "whole", 李明华: "whole", 区审计局: "1", 区教育局: "2", 青山镇: "whole" })
})

test("a unit with a place gets no second one, and is narrowed to its items only on request", async () => {
  const { save, paste, table, calls } = await executiveMeeting({ names: "区财政局 ×1" })
  await save(await paste("学习\n预算（区财政局汇报）"))
  expect(await calls()).toEqual({ 周建国: "whole", 李明华: "whole", 区财政局: "whole" })
  const { rows } = await table()
  expect(rows[1].speaker).toBe("区财政局")
  await save(rows, { stays: { [rows[1].reporters[0].placeId]: false } })
  expect(await calls()).toMatchObject({ 区财政局: "2" })
})

test("an editor that knows only titles keeps the people of each item", async () => {
  const { admin, eventId, meetingId, table, people } = await executiveMeeting({
    agenda: "学习（汇报人：李明华）\n预算；列席：周建国",
  })
  const { rows, revision } = await table()
  const items = rows.map(({ title, minutes, speaker }) => ({ title, minutes, speaker })).reverse()
  accepted(await setAgenda(admin, { eventId, meetingId, revision, items }))
  expect(await people()).toEqual(["|周建国", "李明华|"])
})

test("saving tells nobody, and the notice is outdated only when it would say something else", async () => {
  const { admin, meetingId, save, paste, table } = await executiveMeeting({ agenda: "学习" })
  accepted(await sendMeetingNotice(admin, { meetingId }, MONDAY))
  const isOutdated = async () => isNoticeOutdated((await smallMeetingFor(admin, meetingId)).event)
  await save(await paste("学习；列席：李明华"))
  expect(await isOutdated()).toBe(false)
  await save([...(await table()).rows, ...(await paste("预算（区财政局汇报）"))])
  expect([await isOutdated(), await db().notice.count()]).toEqual([true, 1])
})

test("one undo takes a saved table back with its places, and redo brings it again", async () => {
  const { admin, eventId, input, paste, people, calls } = await executiveMeeting({
    agenda: "学习（区司法局汇报，李明华列席）",
  })
  const before = [await people(), await calls()]
  vi.spyOn(clock, "now").mockReturnValue(MONDAY)
  const turn = async (button: "undo" | "redo") => {
    const [step] = (await rowStepsFor(admin, "small-meetings", eventId))[button]
    vi.spyOn(clock, "now").mockReturnValue(new Date(clock.now().getTime() + 60_000))
    await press(admin, undoOrRedoAction, { eventId, stepId: step.id, redo: button === "redo" })
  }
  await press(await signedIn(admin), saveAgendaAction, await input(await paste(AGENDA)))
  const after = [await people(), await calls()]
  expect(after[0]).toEqual(PEOPLE)
  await turn("undo")
  expect([await people(), await calls()]).toEqual(before)
  await turn("redo")
  expect([await people(), await calls()]).toEqual(after)
})

test("refuses a stale table, a place of another meeting and a stranger", { tags: "ci" }, async () => {
  const { admin, meetingId, hold, save, input } = await executiveMeeting({ agenda: "学习" })
  const stale = await input([])
  await save([{ title: "预算", minutes: 5 }])
  expect(refusalOf(await saveAgenda(admin, stale, MONDAY))).toBe("meeting_changed_meanwhile")
  const other = await hold({ day: "2027-03-10" })
  const { id: placeId } = await db().participation.findFirstOrThrow({ where: { eventId: other.eventId } })
  expect(await save([{ title: "预算", minutes: 5, attendees: [{ ...NOBODY, placeId }] }])).toBe("no_such_person")
  const stranger = await makeUser("外人", "CLERK")
  const when = { now: MONDAY, locale: "zh-CN" } as const
  expect([
    refusalOf(await saveAgenda(stranger, await input([]), MONDAY)),
    refusalOf(await previewAgenda(stranger, { meetingId, text: "学习" }, MONDAY)),
    refusalOf(await printWaitingList(stranger, { meetingId, format: "xlsx" }, when)),
  ]).toEqual(["no_such_meeting", "no_such_meeting", "nothing_to_print"])
  for (const format of ["pdf", "docx", "xlsx"] as const)
    expect(refusalOf(await printWaitingList(admin, { meetingId, format }, when))).toBe("ok")
})

test("the form shows the names that it does not take, leaves stored lines unread, and refuses an overlong item", async () => {
  const { admin, meetingId, save, table, correct } = await executiveMeeting()
  const when = { day: "2027-03-10", from: "09:00", to: "11:00", endDay: "" }
  const typed = previewInput.parse({ ...when, agenda: "预算（报告人：县长）；列席：冯卫冬、区审计局、其他单位" })
  expect(accepted(await previewMeeting(admin, typed, MONDAY))).toMatchObject({
    people: [{ name: "区审计局" }],
    unread: ["冯卫冬", "其他单位"],
  })
  await save([{ title: "原有报告（县长）", minutes: 5 }])
  await correct(meetingId, { agenda: "学习\n原有报告（县长）" })
  expect((await table()).rows[1]).toMatchObject({ title: "原有报告（县长）", speaker: "", minutes: 5 })
  await expect(correct(meetingId, { agenda: "长".repeat(301) })).rejects.toThrow("agenda_too_long")
})

test("the form takes an invitee beside an item's length as its presenter, and keeps another name in the title", async () => {
  const { table } = await executiveMeeting({ agenda: "1. 预算（李明华，20分钟）\n2. 任命（马文斌，5分钟）" })
  expect((await table()).rows).toMatchObject([
    { title: "预算", minutes: 20, speaker: "李明华", reporters: [{ name: "李明华" }] },
    { title: "任命（马文斌）", minutes: 5, speaker: "", reporters: [] },
  ])
})
