import { expect, test } from "vitest"
import { importRosterFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { eventFor } from "@/lib/core/events/queries/access"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { createEvent } from "@/lib/core/events/store/create"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { changeInput } from "@/lib/workflows/late-change/schema"
import { publishDraft } from "@/lib/workflows/review/store/submit"
import { freshDatabase } from "@/tests/support/database"
import { makeChange, tryChange, undoAndReview } from "@/tests/support/late-change"
import { LONDON } from "@/tests/support/office-profile"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"
import { accepted, MONDAY, smallOffice } from "@/tests/support/small-office"

freshDatabase()

test("a speaker who drops out without a reason leaves the programme, and the undo brings them back", async () => {
  const { admin } = await smallOffice("Federation", [])
  await saveOfficeProfile(LONDON)
  const details = { title: "Forum", shortTitle: "", startsOn: "2027-03-09", endsOn: "2027-03-09", zone: LONDON.zone }
  const { eventId } = accepted(await createEvent(admin, details, initialSettings()))
  const list = "Name,Email\nAnn Young,a@example.org\nTom Reed,t@example.org\nEve Hill,e@example.org"
  const programme = "Date,Start,End,Session,Room,Speaker\n2027-03-09,14:00,15:00,Maps,Studio,Ann Young; Tom Reed"
  accepted(await importRosterFile(admin, eventId, Buffer.from(list), "people.csv"))
  accepted(await importScheduleFile(admin, eventId, Buffer.from(programme), "programme.csv"))
  const event = async () => (await eventFor(admin, eventId)).event
  const session = async () => (await latestPublished(db(), eventId)).snapshot.meetings[0]
  const { draftRevision } = await event()
  accepted(await publishDraft(admin, { eventId, draftRevision, number: 1, answerBy: null }, MONDAY))
  const { speak } = await session()
  expect(speak).toHaveLength(2)
  const { id: who } = await db().participation.findFirstOrThrow({ where: { eventId, person: { name: "Tom Reed" } } })

  const change = changeInput.parse({ eventId, happened: { what: "leave", who, scope: "event" } })
  const { lines } = await tryChange(admin, change, MONDAY)
  expect(JSON.stringify(lines.answers.find(({ by }) => by === "meetings.roles"))).toContain("Eve Hill")
  const { changeId } = accepted(await makeChange(admin, change, MONDAY))
  expect(await session()).toMatchObject({ speak: speak.filter((id) => id !== who) })
  accepted(await undoAndReview(admin, { eventId, changeId }, MONDAY))
  expect(await session()).toMatchObject({ speak })
})
