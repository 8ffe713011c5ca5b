import { expect, test } from "vitest"
import { guestListFor } from "@/lib/core/guest-list/queries/table"
import { db } from "@/lib/platform/db"
import { smallSession } from "@/tests/store/workflows/publishing/session"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

test("at a congress, a speaker's days do not make everybody else seem to miss theirs", async () => {
  const { organiser, eventId, people } = await smallSession()
  const { startsOn } = await db().event.findUniqueOrThrow({ where: { id: eventId } })
  await db().participation.update({ where: { id: people.王伟 }, data: { absentDays: [startsOn] } })
  const shown = JSON.stringify(await guestListFor(organiser, eventId, { columns: "" }, "en"))
  expect(shown).toContain("All days")
  expect(shown).not.toContain("Chosen sessions only")
})
