import { expect, test } from "vitest"
import { staleWhole } from "@/lib/session/documents/queries/stale-whole"
import { documentInput } from "@/lib/session/documents/schema"
import { printDocument } from "@/lib/session/documents/store/print"
import { conference, NOW } from "@/tests/store/core/guest-list/conference"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

test("another session outdates the person's slip and the lists at the doors, and another dish does not", async () => {
  const { actor, eventId, addProgramme, addPeople, publish, setCell, idOf } = await conference()
  await addProgramme()
  accepted(await addPeople("Name,Workshop,Main course\nAnn Young,Maps,Beef\nTom Reed,Coins,Salmon\nEve Hill,Maps,Beef"))
  await publish()
  for (const kind of ["schedule", "session-lists", "slips"])
    accepted(await printDocument(actor, eventId, documentInput.parse({ kind }), { now: NOW, locale: "en" }))
  const current = { programme: [], slips: new Set() }
  accepted(await setCell("Ann Young", "Main course", "Salmon"))
  expect(await staleWhole(eventId)).toEqual(current)
  accepted(await setCell("Ann Young", "Workshop", "Coins"))
  expect(await staleWhole(eventId)).toEqual({ programme: ["session-lists"], slips: new Set([await idOf("Ann Young")]) })
  accepted(await setCell("Ann Young", "Workshop", "Maps"))
  expect(await staleWhole(eventId)).toEqual(current)
})
