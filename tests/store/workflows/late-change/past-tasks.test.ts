// @module-tag long
import { expect, it } from "vitest"
import { db } from "@/lib/platform/db"
import { freshDatabase } from "@/tests/support/database"
import { tryChange } from "@/tests/support/late-change"
import { lateDesk, saidBy } from "./desk"

freshDatabase()

it("an absence hands on the tasks after a meeting that has ended, but not those that prepared it", async () => {
  const { session, idOf, asked } = await lateDesk()
  const { eventId, organiser, opening: meetingId } = session
  const own = { eventId, meetingId, kind: "OTHER", ownerId: idOf("周海燕") }
  await db().task.createMany({
    data: [
      { ...own, title: "试话筒" },
      { ...own, title: "整理记录", stage: "after" },
    ],
  })
  const { endsAt } = await db().meeting.findUniqueOrThrow({ where: { id: meetingId } })
  const leave = asked({ what: "leave", who: own.ownerId, scope: "event", reason: "住院", approvedBy: "李秋实" })
  const handedOn = async (minutes: number) => {
    const { lines } = await tryChange(organiser, leave, new Date(endsAt.getTime() + minutes * 60_000))
    return ["试话筒", "整理记录"].filter((title) => saidBy(lines, "tasks.roles").join().includes(title))
  }
  expect(await handedOn(-1)).toEqual(["试话筒", "整理记录"])
  expect(await handedOn(0)).toEqual(["整理记录"])
})
