import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { updateParticipant } from "@/lib/core/people/store/edit"
import { db } from "@/lib/platform/db"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { conference } from "./conference"

freshDatabase()

const migration = readFileSync("prisma/migrations/0139_answer_origins/migration.sql", "utf8")

const PEOPLE = `Name,Email,RSVP,Workshop,Dietary needs
Ann Young,ann@example.org,Yes,Maps,
Tom Reed,tom@example.org,Yes,Coins,Vegan
Eve Hill,eve@example.org,Yes,Maps,
Ida Moss,ida@example.org,,Maps,`

test("the upgrade finds who gave each stored answer, and calls one without a record unknown", async () => {
  const { actor, eventId, addProgramme, addPeople, publish, openForm, answer, setCell, idOf } = await conference()
  await addProgramme()
  accepted(await addPeople(PEOPLE))
  accepted(await addPeople(PEOPLE.replace("tom@example.org,Yes,Coins", "tom@example.org,No,Maps")))
  await publish()
  await openForm()
  accepted(await answer("Ann Young", { reply: "DECLINED" }))
  accepted(await setCell("Eve Hill", "Workshop", []))
  accepted(await setCell("Eve Hill", "reply", []))
  accepted(await updateParticipant(actor, { eventId, id: await idOf("Eve Hill"), patch: { diet: "Halal" } }))
  await db().participation.update({ where: { id: await idOf("Ida Moss") }, data: { diet: "No nuts" } })
  await db().answerOrigin.deleteMany()
  await db().$executeRawUnsafe(migration.slice(migration.indexOf("WITH places")))
  const rows = await db().answerOrigin.findMany({ include: { participation: { include: { person: true } } } })
  const found = rows.map(({ participation, part, source, givenAt }) =>
    [participation.person.name, part ?? "workshop", source, givenAt ? "dated" : "undated"].join(" "),
  )
  expect(found.sort()).toEqual([
    "Ann Young reply PERSON dated",
    "Ann Young workshop FILE dated",
    "Eve Hill diet ORGANISER dated",
    "Eve Hill reply ORGANISER dated",
    "Eve Hill workshop ORGANISER dated",
    "Ida Moss diet UNKNOWN undated",
    "Ida Moss workshop FILE dated",
    "Tom Reed diet FILE dated",
    "Tom Reed reply FILE dated",
    "Tom Reed workshop FILE dated",
  ])
})
