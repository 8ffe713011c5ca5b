import { expect, test } from "vitest"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { db } from "@/lib/platform/db"
import { accepted, published } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"
import { request } from "./requests"

freshDatabase()

test("an invitee's pages give the number that was entered as the contact, and none from the directory", async () => {
  const session = await smallSession()
  const { eventId, organiser, people } = session
  await published(session)
  await db().user.update({ where: { id: organiser.id }, data: { person: { create: { name: "孙经办" } } } })
  await db().unitAgent.create({
    data: { eventId, participationId: people.王伟, unit: "城关镇代表团", role: "liaison" },
  })
  await db().person.updateMany({ where: { name: { not: "李龚" } }, data: { phone: "13700007777" } })
  const [{ path }] = accepted(await linkTokensFor(organiser, eventId, [people.李龚]))
  const pagesWith = async (contactPhone: string): Promise<string[]> => {
    await db().$executeRaw`UPDATE "Event" SET settings = settings || ${JSON.stringify({ contactPhone })}::jsonb`
    return Promise.all(["", "/tasks"].map(async (page) => (await request(path + page)).text()))
  }
  for (const page of await pagesWith("")) expect(page.includes("13700007777")).toBe(false)
  for (const page of await pagesWith("0571-88001234"))
    expect([page.includes("0571-88001234"), page.includes("13700007777")]).toEqual([true, false])
})
