import { expect, test } from "vitest"
import { textIn } from "@/lib/kernel/worded"
import { saveSittingInput } from "@/lib/logistics/meals/schema/inputs"
import { saveSitting } from "@/lib/logistics/meals/store/sittings"
import { db } from "@/lib/platform/db"
import { asEdit } from "@/lib/platform/editing"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

test("a colleague's change of a meal's place is shown under the label that the form has", async () => {
  const { eventId, organiser } = await smallSession()
  const lunch = {
    eventId,
    name: "午餐",
    day: "2027-01-13",
    from: "12:00",
    to: "13:00",
    style: "buffet",
    audience: "everybody",
  }
  const save = (more: object) => saveSitting(organiser, saveSittingInput.parse({ ...lunch, ...more }), NOW)
  const { id: sittingId } = accepted(await save({ place: "食堂" }))
  const { revision } = await db().sitting.findUniqueOrThrow({ where: { id: sittingId } })
  const opened = await db().auditEntry.findFirstOrThrow({ orderBy: { id: "desc" } })
  accepted(await save({ sittingId, revision, place: "二楼餐厅" }))
  const { question } = await asEdit({ revision: Number(opened.id), own: [] }, () =>
    save({ sittingId, revision, place: "三楼餐厅" }),
  )
  expect(textIn(question.overwrite.clashes[0].label, "zh-CN")).toBe("地点")
})
