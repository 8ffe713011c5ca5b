import { expect, test } from "vitest"
import { db, transaction } from "@/lib/platform/db"
import { freshDatabase } from "../../support/database"
import { statementsOf } from "../../support/statements"

freshDatabase()

const include = { members: true, meetings: { orderBy: { position: "asc" }, include: { room: true } } }
const selects = async (work) => (await statementsOf(work)).filter((text) => text.startsWith("SELECT"))

test.each([
  ["alone", (read) => read(db())],
  ["in a transaction", transaction],
])("relations are read only for rows that exist, %s", async (title, run) => {
  const read = () => run((tx) => tx.event.findMany({ where: { title }, include }))
  expect(await read()).toEqual([])
  expect(await selects(read)).toHaveLength(1)

  const { id } = await db().event.create({
    data: { title, shortTitle: title, startsOn: "2027-01-12", endsOn: "2027-01-12" },
  })
  expect(await read()).toMatchObject([{ id, members: [], meetings: [] }])
  expect(await selects(read)).toHaveLength(3)
})

test("a count over an empty list still gives its row", async () => {
  expect(await db().$queryRaw`SELECT count(*)::int AS n FROM "Event" WHERE id IN (NULL) OFFSET ${0}`).toEqual([
    { n: 0 },
  ])
})
