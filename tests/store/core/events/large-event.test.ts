import { expect, test } from "vitest"
import { db } from "@/lib/platform/db"
import { findingsFor } from "@/lib/schedule/conflicts/queries/findings"
import { freshDatabase } from "@/tests/support/database"
import { largeEvent } from "@/tests/support/large-event"
import { makeUser } from "@/tests/support/sample-event"

freshDatabase()

test("the large event of the benches is as large as asked, seated, and without a conflict of its own", async () => {
  const organiser = await makeUser("organiser", "ORGANISER")
  const input = { people: 240, delegations: 4, meetings: 17, seated: 2 }
  const { eventId, plenaries, meetings } = await largeEvent(organiser, input)
  expect(await db().participation.count({ where: { eventId } })).toBe(240)
  expect(await db().group.count({ where: { eventId } })).toBe(4)
  expect([meetings.length, plenaries.length]).toEqual([17, 3])
  expect(await db().seatAssignment.count()).toBe(2 * 240)
  const found = await findingsFor(organiser, eventId)
  expect(found?.findings.map(({ finding }) => finding)).toEqual([])
})
