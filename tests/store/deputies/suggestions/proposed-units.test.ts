import { expect, it } from "vitest"
import { proposalsFor } from "@/lib/deputies/suggestions/queries/proposed-units"
import { db } from "@/lib/platform/db"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"
import { handed, partOf } from "../replies/office"

freshDatabase()

it("a unit that has only assisted is not proposed", async () => {
  const desk = await makeUser("desk", "ADMINISTRATOR")
  const [lead] = await handed(desk, [], { name: "交通局", part: "lead" }, { name: "财政局", part: "assisting" })
  const { item } = await partOf(lead)
  const [other] = await handed(desk, [], { name: "交通局", part: "alone" })
  const { id } = (await partOf(other)).item
  await db().suggestionAssignment.delete({ where: { id: other } })
  await db().suggestion.update({ where: { id }, data: { state: "accepted", handedOverOn: "" } })
  const [{ offers }] = await proposalsFor([id])
  expect(offers).toMatchObject([{ unit: "交通局", because: [{ id: item.id }] }])
})
