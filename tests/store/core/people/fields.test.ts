import { beforeAll, expect, it } from "vitest"
import { rosterFor } from "@/lib/core/people/queries/roster"
import { FIELD_NAMES, fieldOf, PARTICIPATION_FIELDS, PERSON_FIELDS } from "@/lib/core/people/schema/fields"
import { createParticipant } from "@/lib/core/people/store/edit"
import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { freshDatabase } from "@/tests/support/database"
import { makeEvent, makeUser, person } from "./office"

freshDatabase()

let organiser: UserActor
let door: UserActor
let eventId: string

beforeAll(async () => {
  organiser = await makeUser("organiser", "ORGANISER")
  door = await makeUser("door", "DOOR")
  eventId = await makeEvent({ user: organiser }, { user: door })
})

/** Columns that tie rows together, or that only the program keeps. */
const TIES = [
  "id",
  "createdAt",
  "eventId",
  "personId",
  "groupId",
  "standsForId",
  "imported",
  "sessionsOnly",
  "unlistedAt",
  "leftVisitAt",
  "keptFor",
  "formerPosts",
  "isPlaceholder",
  "tasksOnly",
  "listedFrom",
  "listedUntil",
  // The guest list adds its own columns to the table of people.
  "absentDays",
  "guestOfId",
  "partnerId",
  "isUnnamed",
  // The table of places has these.
  "forUnit",
  "askedFor",
  "inPlaceOf",
  "inPlaceReason",
]
/** Holds the columns of a file that are no field. */
const KEPT = "keptColumns"

it("every column of a person has its entry in the table of fields", async () => {
  const columns = await db().$queryRaw<{ table: string; name: string }[]>`
    SELECT table_name AS table, column_name AS name FROM information_schema.columns
    WHERE table_schema = current_schema() AND table_name IN ('Person', 'Participation')`
  const of = (table: string) =>
    columns.filter((column) => column.table === table && ![...TIES, KEPT].includes(column.name)).map(({ name }) => name)
  expect(of("Person").sort()).toEqual([...PERSON_FIELDS].sort())
  expect(of("Participation").sort()).toEqual([...PARTICIPATION_FIELDS].sort())
})

it("door staff are sent the open fields of a person and nothing else", async () => {
  const secret = { phone: "13800000001", email: "a@example.cn", diet: "halal", wheelchair: true, remark: "轮椅" }
  const made = await createParticipant(organiser, { eventId, ...person("赵一", { unit: "县医院", ...secret }) })
  expect(made.ok).toBe(true)
  const full = await rosterFor(organiser, eventId)
  const seen = await rosterFor(door, eventId)
  expect(full?.rows[0]).toMatchObject({ unit: "县医院", ...secret })
  expect(seen?.rows[0]).toMatchObject({ name: "赵一", unit: "县医院" })
  const sent = seen?.rows[0]
  for (const name of FIELD_NAMES.filter((one) => !fieldOf(one).open))
    expect(sent?.[name], name).toEqual(fieldOf(name).blank)
})
