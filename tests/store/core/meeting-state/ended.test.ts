// @module-tag long
import { randomUUID } from "node:crypto"
import { expect, test } from "vitest"
import { audience } from "@/lib/core/notices/schema"
import { remindOpen } from "@/lib/core/notices/store/remind"
import { sendNotice } from "@/lib/core/notices/store/send"
import { db } from "@/lib/platform/db"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { lessonPageData } from "@/lib/workflows/lessons/queries/page-data"
import { changeMeetingState } from "@/lib/workflows/proceedings/store"
import { accepted, codeOf, NOW, published } from "@/tests/store/workflows/publishing/flow"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { chaseTheSilent, remindOfTasks } from "@/tests/support/reminders"

freshDatabase()

const onTheDay = (time: string): Date => at("2027-01-13", time)

/** The opening is planned until 10:30, and closes at 09:30. */
async function opening() {
  const session = await smallSession(randomUUID())
  await published(session)
  const { eventId, organiser, opening: meetingId } = session
  const close = async () =>
    accepted(await changeMeetingState(organiser, { eventId, meetingId, to: "closed" }, onTheDay("09:30")))
  return { ...session, meetingId, close }
}

test("closing ends what Today asks for a meeting, and the reminders of its tasks and receipts", async () => {
  const { eventId, organiser, meetingId, debate, people, close } = await opening()
  const paper = { eventId, secrecy: "public", form: "paper", audience: ["MEETING"] }
  await db().material.createMany({
    data: [
      { ...paper, number: 1, title: "工作报告", meetingId },
      { ...paper, number: 2, title: "审议提纲", meetingId: debate },
    ],
  })
  await db().task.updateMany({ where: { eventId }, data: { dueAt: onTheDay("09:20"), ownerId: people.张三 } })
  await db().task.updateMany({ where: { eventId, kind: "NOTICE" }, data: { stage: "after", title: "清理会场" } })
  const notice = { eventId, title: "请回执", body: "正文", answerBy: onTheDay("10:00"), wantsAnswer: true }
  const to = { ...audience.parse({}), participationIds: Object.values(people) }
  const ask = async (about: string) =>
    accepted(await sendNotice(organiser, { ...notice, meetingId: about, asksAbout: "NOTICE", audience: to }, NOW))
  const [ended, ahead] = [await ask(meetingId), await ask(debate)]
  const now = onTheDay("09:40")
  const papers = async () =>
    (await waitingFor(organiser, now)).filter(({ code }) => code === "material_to_deliver").map(({ detail }) => detail)
  expect(await papers()).toEqual(["第一次全体会议", "代表团审议"])

  await close()
  expect.soft(await papers()).toEqual(["代表团审议"])
  await remindOfTasks(now)
  const tasks = await db().task.findMany({ where: { eventId, sentAt: { not: null } } })
  expect.soft(tasks.map(({ title }) => title)).toEqual(["清理会场"])
  await chaseTheSilent(now)
  const chased = await db().notice.findMany({ where: { eventId, chasedAt: { not: null } } })
  expect.soft(chased.map(({ id }) => id)).toEqual([ahead.noticeId])
  expect(codeOf(await remindOpen(organiser, eventId, ended.noticeId, now))).toBe("meeting_closed")
  accepted(await remindOpen(organiser, eventId, ahead.noticeId, now))
})

test("lateness is told to the minute and ends with the meeting, and minutes of it are no lesson", async () => {
  const { eventId, organiser, meetingId, close } = await opening()
  const task = (title: string, due: string, done: string | null) => ({
    eventId,
    meetingId,
    kind: "OTHER",
    title,
    dueAt: onTheDay(due),
    ...(done ? { doneAt: onTheDay(done), status: "DONE" as const } : {}),
  })
  await db().task.createMany({
    data: [
      task("摆放桌签", "08:00", "08:10"),
      task("调试话筒", "06:00", "08:15"),
      task("续茶水", "09:20", null),
      task("张贴座次图", "07:30", null),
    ],
  })
  await close()
  const found = await lessonPageData(organiser, eventId, { now: at("2027-01-20", "09:00"), locale: "zh-CN" })
  expect(found?.lessons.map(({ cause }) => cause)).toEqual([
    "“调试话筒”逾期 2 小时 15 分钟完成",
    "“张贴座次图”逾期 2 小时仍未完成",
  ])
})
