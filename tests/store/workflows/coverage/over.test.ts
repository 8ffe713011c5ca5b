// @module-tag long
import { expect, test } from "vitest"
import { db } from "@/lib/platform/db"
import { freshDatabase } from "@/tests/support/database"
import { published } from "../publishing/flow"
import { at } from "../publishing/session"
import { addBus, coverOf, session } from "./ground"
import { handOut, printRostrum } from "./steps"

freshDatabase()

test("what was never done gets no tick and no dash once the meetings are over", async () => {
  const s = await session()
  await addBus(s, ["张三"])
  await printRostrum(s)
  await handOut(s)
  await db().material.updateMany({ where: { eventId: s.eventId }, data: { state: "draft" } })
  await db().materialVersion.deleteMany()
  const after = (column: string, name: string) => coverOf(s, column, name, "", at("2027-01-20", "09:00"))
  expect(await after("card", "李龚")).toBe("has")
  await db().person.updateMany({ where: { name: "李龚" }, data: { name: "李恭" } })
  await published(s)
  expect([await after("card", "李龚"), await after("materials", "王伟"), await after("buses", "王伟")]).toEqual([
    "waiting",
    "waiting",
    "waiting",
  ])
})
