// @module-tag long
import { expect, it } from "vitest"
import { setDisabled } from "@/lib/core/accounts/store/access"
import { db } from "@/lib/platform/db"
import { setUpRoll } from "@/lib/veterans/store/roll"
import { workOfLeavers } from "@/lib/workflows/inbox/queries/leavers"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()

it("names a leaver's visiting team while its round is open, and their open wishes without the veteran's name", async () => {
  const { organiser, eventId, people } = await smallSession()
  const admin = await makeUser("chief", "ADMINISTRATOR")
  const personOf = async (id: string) => (await db().participation.findUniqueOrThrow({ where: { id } })).personId
  const personId = await personOf(people.周海燕)
  await db().user.update({ where: { id: organiser.id }, data: { personId } })
  accepted(await setUpRoll(admin, { bodyId: null, keeperIds: [admin.id] }))
  const { id: rollId } = await db().veteranRoll.findFirstOrThrow()
  const when = { fromDay: "2027-01-25", untilDay: "2027-01-26", everyDay: false, startMinute: 540, endMinute: 1020 }
  const what = { kind: "visit", scope: "all", repeat: "never", stopMinutes: 30, destination: "", bring: "" }
  const teams = { create: { name: "第一组", leaderId: personId } }
  await db().round.create({ data: { rollId, title: "春节慰问", ...when, ...what, teams } })
  const task = await db().task.create({ data: { eventId, kind: "OTHER", title: "修水管", ownerId: people.周海燕 } })
  await db().veteranWish.create({ data: { id: "wish", personId: await personOf(people.李龚), taskId: task.id } })
  const titles = async () =>
    (await workOfLeavers(admin, NOW, "zh-CN"))
      .flatMap(({ lines }) => lines)
      .filter(({ href }) => href.startsWith("/veterans"))
      .map(({ title }) => title)
  accepted(await setDisabled(admin, organiser.id, true))
  expect(await titles()).toEqual(["第一组 · 春节慰问", "未办结的意见和需求 1 件"])
  await db().round.updateMany({ data: { closedAt: NOW } })
  await db().task.updateMany({ data: { status: "DONE" } })
  expect(await titles()).toEqual([])
})
