import { expect, test } from "vitest"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { db } from "@/lib/platform/db"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

test("a group has one head: the one named last, and not one who has only moved there", async () => {
  const { eventId, organiser } = await smallSession()
  const [own, other] = await db().group.findMany({ orderBy: { position: "asc" }, include: { participations: true } })
  const [first, second] = own.participations
  const [mover] = other.participations
  const edit = async ({ id }, patch) => accepted(await updateParticipant(organiser, { eventId, id, patch }))
  const heads = async () =>
    (await db().participation.findMany({ where: { groupId: own.id, groupRole: "HEAD" } })).map(({ id }) => id)
  await edit(first, { duty: "团长" })
  await edit(second, { duty: "团长" })
  expect(await heads()).toEqual([second.id])
  await edit(mover, { duty: "团长" })
  await edit(mover, { groupId: own.id })
  expect(await heads()).toEqual([second.id])
  await edit(first, { groupRole: "HEAD" })
  expect(await heads()).toEqual([first.id])
  expect(await db().participation.count({ where: { groupId: own.id, duty: "团长" } })).toBe(0)
})
