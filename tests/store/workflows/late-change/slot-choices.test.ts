import { expect, test } from "vitest"
import { db } from "@/lib/platform/db"
import { changePageData } from "@/lib/workflows/late-change/queries/page-data"
import { at, smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

test("the desk lists a slot once, with its groups", async () => {
  const { eventId, organiser } = await smallSession()
  const span = { startsAt: at("2027-01-14", "09:00"), endsAt: at("2027-01-14", "10:00") }
  for (const position of [1, 2])
    await db().meeting.create({ data: { eventId, kind: "OTHER", title: `第${position}组讨论`, position, ...span } })
  const { places } = await changePageData(organiser, eventId, null, null, at("2027-01-13", "12:00"))
  expect(places.meetings).toMatchObject([
    { title: "代表团审议", groups: [] },
    { title: "分组讨论", groups: [{ name: "第1组" }, { name: "第2组" }] },
  ])
})
