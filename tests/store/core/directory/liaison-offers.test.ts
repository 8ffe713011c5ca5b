import { expect, test } from "vitest"
import { liaisonOffers } from "@/lib/core/directory/queries/liaison-offers"
import { unitFor } from "@/lib/core/directory/queries/units"
import { setOfferedLiaisons } from "@/lib/core/directory/store/units"
import { db } from "@/lib/platform/db"
import { accepted, codeOf } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()

test("the only person of a unit with a mobile is offered as its liaison, and the ticked ones are set", async () => {
  const admin = await makeUser("admin", "ADMINISTRATOR")
  const person = async (name: string, unit: string, phone: string) =>
    (await db().person.create({ data: { name, unit, phone } })).id
  const cao = await person("曹小联", "交通局", "13900000001")
  await person("马建国", "交通局", "05718812345")
  await person("周联", "民政局", "13900000002")
  const oneOfTwo = await person("王伟", "水利局", "13900000003")
  await person("李娜", "水利局", "13900000004")
  await person("赵敏", "财政局", "13900000005")
  await db().unit.create({ data: { name: "财政局", liaisonId: cao } })
  const offered = async () => (await liaisonOffers(admin)).map(({ name }) => name).sort()
  expect(await offered()).toEqual(["周联", "曹小联"])
  expect(codeOf(await setOfferedLiaisons(admin, { personIds: [cao, oneOfTwo] }))).toBe("changed_meanwhile")
  expect(accepted(await setOfferedLiaisons(admin, { personIds: [cao] }))).toBe(1)
  expect((await unitFor(admin, "交通局")).liaison.name).toBe("曹小联")
  expect(await offered()).toEqual(["周联"])
})
