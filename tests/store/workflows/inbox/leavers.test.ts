import { expect, it } from "vitest"
import { setDisabled } from "@/lib/core/accounts/store/access"
import { itemInput } from "@/lib/follow-up/follow-up/schema/inputs"
import { openItem } from "@/lib/follow-up/follow-up/store/items"
import { db } from "@/lib/platform/db"
import { setUpRoll } from "@/lib/veterans/store/roll"
import { workOfLeavers } from "@/lib/workflows/inbox/queries/leavers"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()

it("names what is open in the name of a disabled account, until each has been given to another", async () => {
  const { organiser, second, eventId, people } = await smallSession()
  const admin = await makeUser("admin", "ADMINISTRATOR")
  const ownerId = people.周海燕
  const { personId } = await db().participation.findUniqueOrThrow({ where: { id: ownerId } })
  await db().user.update({ where: { id: organiser.id }, data: { personId } })
  await db().task.deleteMany()
  const task = { eventId, kind: "OTHER", ownerId }
  await db().task.createMany({
    data: [
      { ...task, title: "调试音响" },
      { ...task, title: "订水", status: "DONE" },
    ],
  })
  await db().carRule.create({ data: { id: "office", dispatcherId: organiser.id } })
  const item = {
    title: "修渠",
    sourceKind: "instruction",
    unit: "水利局",
    deadline: "10天",
    supervisorId: organiser.id,
  }
  accepted(await openItem(admin, itemInput.parse(item), NOW))
  const kinds = async (reader = admin) =>
    (await workOfLeavers(reader, NOW, "zh-CN")).flatMap(({ lines }) => lines.map(({ href }) => href.split("/").at(-1)))
  expect(await kinds()).toEqual([])

  accepted(await setDisabled(admin, organiser.id, true))
  const { id: itemId } = await db().followUpItem.findFirstOrThrow()
  expect(await kinds()).toEqual(["tasks", "places", itemId])
  expect(await kinds(second)).toEqual([])
  await db().eventMember.deleteMany({ where: { userId: second.id } })
  expect(await kinds(), "nobody runs the session any more").toContain("settings")

  await db().eventMember.create({ data: { eventId, userId: second.id } })
  await db().task.updateMany({ data: { ownerId: people.李龚 } })
  await db().carRule.updateMany({ data: { dispatcherId: second.id } })
  await db().followUpItem.updateMany({ data: { supervisorId: second.id } })
  expect(await kinds()).toEqual([])
})

it("names the veterans' roll when its last keeper has left", async () => {
  const admin = await makeUser("head", "ADMINISTRATOR")
  const keepers = [await makeUser("keeper", "ORGANISER"), await makeUser("other", "ORGANISER")]
  accepted(await setUpRoll(keepers[0], { bodyId: null, keeperIds: keepers.map(({ id }) => id) }))
  const titles = async () =>
    (await workOfLeavers(admin, NOW, "zh-CN")).flatMap(({ lines }) => lines.map(({ title }) => title))
  accepted(await setDisabled(admin, keepers[0].id, true))
  expect(await titles()).not.toContain("老干部名册")
  accepted(await setDisabled(admin, keepers[1].id, true))
  expect(await titles()).toContain("老干部名册")
})
