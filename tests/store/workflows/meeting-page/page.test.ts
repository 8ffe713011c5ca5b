import { expect, it } from "vitest"
import { db } from "@/lib/platform/db"
import { meetingListFor } from "@/lib/workflows/meeting-page/queries/list"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { meetingPapers } from "@/lib/workflows/meeting-page/queries/papers"
import { freshDatabase } from "@/tests/support/database"
import { smallOffice } from "@/tests/support/small-office"
import { makeUser } from "@/tests/support/users"
import { NOW, published } from "../publishing/flow"
import { smallSession } from "../publishing/session"

freshDatabase()

const linesOf = async (actor, meetingId, locale = "zh-CN") =>
  (await meetingPageFor(actor, meetingId, locale, NOW))?.lines
const lineOf = async (actor, meetingId, label) => (await linesOf(actor, meetingId)).find((line) => line.label === label)

it("lists what a meeting needs in the order of time, and follows the work", async () => {
  const session = await smallSession("page")
  const { organiser, opening, eventId, people } = session
  const labels = (await linesOf(organiser, opening)).map(({ label }) => label)
  const expected = ["会场", "人员", "通知", "议程", "座次", "桌牌", "签到", "流程", "表决", "出勤"]
  expect(labels.filter((label) => expected.includes(label))).toEqual(expected)
  expect(await lineOf(organiser, opening, "通知")).toMatchObject({ text: "尚未发出" })
  expect(await lineOf(organiser, opening, "签到")).toMatchObject({ text: "通知发出后可以签到", action: null })

  await published(session)
  expect((await lineOf(organiser, opening, "通知")).text).toMatch(/^0 人已回执；.+未回执/)
  expect((await lineOf(organiser, opening, "签到")).action.href).toBe(`/events/${eventId}/attendance/${opening}`)

  const task = { eventId, meetingId: opening, kind: "OTHER", title: "试话筒", area: "equipment", ownerId: people.赵四 }
  await db().task.create({ data: task })
  await db().event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  expect(await lineOf(organiser, opening, "音响设备")).toMatchObject({ owner: "赵四", openTasks: 1 })
  expect(JSON.stringify(await linesOf(organiser, opening, "en"))).not.toMatch(/onPage|meetingPage/)
})

it("shows door staff only the meeting itself, and a stranger nothing", async () => {
  const { opening, eventId } = await smallSession("door")
  const [door, stranger] = await Promise.all([
    makeUser("keeper", "DOOR", { eventId }),
    makeUser("stranger", "ORGANISER"),
  ])
  const lines = await linesOf(door, opening)
  expect(lines.map(({ stage, owner, finding }) => [stage, owner, finding])).toEqual(
    Array(3).fill(["during", "", undefined]),
  )
  expect(await linesOf(stranger, opening)).toBeUndefined()
  expect(await meetingListFor(stranger, eventId, NOW)).toBeNull()
  expect((await meetingListFor(door, eventId, NOW)).meetings.map(({ id }) => id)).toContain(opening)
})

it("offers a chart and cards only while somebody is seated", async () => {
  const { admin, personIds, hold } = await smallOffice("县人大常委会办公室", ["丁一", "高峰"])
  const { meetingId } = await hold({ personIds, asListed: true })
  const printout = async () => {
    const page = await meetingPageFor(admin, meetingId, "en", NOW)
    return (await meetingPapers(admin, page, "en", NOW)).before.find(({ pdf }) => pdf?.endsWith("/papers")).label
  }
  expect(await printout()).toBe("Print chart, cards and sign-in sheet")
  await db().seatAssignment.deleteMany({ where: { plan: { meetingId } } })
  expect(await printout()).toBe("Sign-in sheet")
})
