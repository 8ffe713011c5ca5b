import { expect, test } from "vitest"
import { db } from "@/lib/platform/db"
import { formStart } from "@/lib/workflows/small-meetings/queries/start"
import { bodyWith } from "@/tests/store/core/directory/office"
import { freshDatabase } from "@/tests/support/database"
import { makeUser } from "@/tests/support/users"

freshDatabase()

test.each<[string, string, object | null, string]>([
  ["never the account's own from the directory", "13800000001", null, ""],
  ["never a further number from the directory", "", null, ""],
  ["blank where the body has none", "13800000002", {}, ""],
  ["the one that the body remembers", "13800000003", { contactPhone: "8300" }, "8300"],
  ["blank beside a colleague's name", "13800000004", { contactName: "罗小雪" }, ""],
])("the form's contact number is %s", async (title, phone, customs, expected) => {
  const person = await db().person.create({
    data: { name: "何立秋", phone, otherPhones: { create: { phone: "8201" } } },
  })
  const actor = await makeUser(title, "ADMINISTRATOR", { displayName: "何立秋", personId: person.id })
  const body = customs ? (await bodyWith(actor, title.slice(0, 20), `姓名,手机\n马文博,13900000001`)).bodyId : undefined
  if (body) await db().body.update({ where: { id: body }, data: { settings: { customs } } })
  expect((await formStart(actor, { body }))?.form.contactPhone).toBe(expected)
})
