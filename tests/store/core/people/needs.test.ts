import { expect, it } from "vitest"
import { findPersons } from "@/lib/core/directory/queries/people"
import { rosterFor } from "@/lib/core/people/queries/roster"
import { createParticipant } from "@/lib/core/people/store/edit"
import { freshDatabase } from "@/tests/support/database"
import { LONDON } from "@/tests/support/office-profile"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"
import { makeEvent, makeUser, person } from "./office"

freshDatabase()

it("keeps a speaker's number and written needs, and hides them from door staff", async () => {
  await saveOfficeProfile(LONDON)
  const organiser = await makeUser("organiser", "ORGANISER")
  const door = await makeUser("door", "DOOR")
  const eventId = await makeEvent({ user: organiser }, { user: door })
  const written = {
    category: "SPEAKER",
    diet: "Severe sesame allergy, carries an injector",
    accessNeeds: "Hearing loop",
  } as const
  await createParticipant(organiser, { eventId, ...person("Ann Müller", { ...written, phone: "07700 900321" }) })
  expect((await rosterFor(organiser, eventId))?.rows).toMatchObject([{ ...written, phone: "+447700900321" }])
  expect((await rosterFor(door, eventId))?.rows).toMatchObject([{ diet: "", accessNeeds: "", phone: "" }])
  for (const query of ["muller", "07700 900321"])
    expect(await findPersons(organiser, query, 5)).toMatchObject([{ name: "Ann Müller" }])
})
