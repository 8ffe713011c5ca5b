import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { contact, id, inEvent, instant, of, perhaps, prose } from "@/lib/kernel/tables/columns"
import { emptier } from "@/lib/kernel/tables/plan-rows"
import { fileColumnsOf, planTable, recordTable } from "@/lib/kernel/tables/table"
import { withoutPersonalData } from "@/lib/workflows/event-file/rules/anonymous"
import { forNextTime } from "@/lib/workflows/event-file/rules/next-time"
import { parseEventFile, rowsIn } from "@/lib/workflows/event-file/rules/read"
import { inCurrentShape } from "@/lib/workflows/event-file/rules/upgrade/upgrade"
import { eventFile } from "@/lib/workflows/event-file/schema/file"
import { FILE_TABLES } from "@/lib/workflows/event-file/schema/tables"
import { TABLES } from "@/lib/workflows/nouns/tables"

const written = JSON.parse(readFileSync("tests/fixtures/frozen/event-1.json", "utf8"))
const file = eventFile.parse(inCurrentShape(written))
const [event] = file.tables.Event
const [person] = file.tables.Person
const [place] = file.tables.Participation
if (!event || !person || !place) throw new Error("the fixture has no people")

/** A noun that nothing in the product knows. */
const declared = {
  ...TABLES,
  Ride: planTable({ ...inEvent, riderId: of("Participation"), at: instant, note: prose(), phone: contact() }),
  Stop: planTable({ id, rideId: of("Ride"), tripId: perhaps("Trip") }),
  Trip: recordTable({ ...inEvent, note: prose() }),
}
const withRides = (note: string, name = "王芳") => {
  const ride = { eventId: event.id, at: "2027-01-12T01:00:00.000Z", note, phone: "12345" }
  return {
    ...file.tables,
    Person: [{ ...person, id: "guest", name }, ...file.tables.Person],
    Participation: [
      ...file.tables.Participation,
      { ...place, id: "substitute", personId: "guest", standsForId: place.id },
    ],
    Ride: [
      { ...ride, id: "first", riderId: place.id },
      { ...ride, id: "second", riderId: "substitute" },
    ],
    Stop: [
      { id: "early", rideId: "first", tripId: "driven" },
      { id: "later", rideId: "second", tripId: null },
    ],
    Trip: [{ id: "driven", eventId: event.id, note }],
  }
}

test("next year's copy moves a new noun's plan, and leaves its records and a substitute's rows behind", () => {
  const startsOn = new Date(Date.parse(event.startsOn) + 365 * 86_400_000).toISOString().slice(0, 10)
  const copy = forNextTime(declared, withRides("接站"), { startsOn, title: "" }, new Date(0))
  expect(rowsIn(copy, "Ride")).toMatchObject([{ id: "first", at: "2028-01-11T01:00:00.000Z", note: "接站" }])
  expect(rowsIn(copy, "Stop")).toEqual([{ id: "early", rideId: "first", tripId: null }])
  expect(rowsIn(copy, "Trip")).toEqual([])
  expect(copy.Person.map(({ id }) => id)).not.toContain("guest")
  expect(copy.Room).toEqual(file.tables.Room)
})

test.each([
  ["王芳", "接王芳同志", "接P0001同志"],
  ["王芳", "接王　芳", "接P0001"],
  ["Al Li", "AL LI has a halal lid", "P0001 has a halal lid"],
  ["买买提·艾力(小)", "送买买提·艾力(小)", "送P0001"],
  ["王", "王府井", "王府井"],
  ["王芳", "电话138 0013 8000，0571-88886666，wf@example.cn", expect.stringMatching(/^电话N\d{4}，N\d{4}，N\d{4}$/)],
  ["王芳", "2027-01-12 08:30", "2027-01-12 08:30"],
])("without personal data, a new noun's text about %s: %s", (name, note, expected) => {
  const blind = withoutPersonalData(declared, withRides(note, name))
  expect(rowsIn(blind, "Ride")[0]).toMatchObject({ note: expected, phone: "" })
  expect(rowsIn(blind, "Trip")).toEqual([])
})

test("a name in any text of the plan is gone without personal data, and the file still reads", () => {
  const filled = FILE_TABLES.map(([name, table]) => {
    const texts = fileColumnsOf(table).filter(({ holds }) => holds !== "code")
    const rows = rowsIn(file.tables, name).map((row, at) => {
      const named = texts.filter((column) => typeof row[column.name] === "string" && column.name !== "sex")
      return { ...row, ...Object.fromEntries(named.map((column) => [column.name, `${at}王芳`.padEnd(40, "芳")])) }
    })
    return [name, name === "Person" ? [{ ...person, name: "王芳" }, ...file.tables.Person.slice(1)] : rows]
  })
  const plan = { id: "contingency", eventId: event.id, title: "王芳".repeat(20), trigger: "王芳", steps: ["找王芳"] }
  const rest = { ownerId: null, backupId: null, phone: "", reportMinutes: 5, drillOn: "", drilledOn: "", version: 1 }
  const tables = { ...Object.fromEntries(filled), ContingencyPlan: [{ ...plan, ...rest }] }
  const text = JSON.stringify({ ...file, tables: withoutPersonalData(TABLES, tables) })
  expect(text).not.toContain("王芳")
  expect(parseEventFile(text)).toMatchObject({ ok: true })
})

test("every column of the plan that has to be emptied can be", () => {
  const columns = FILE_TABLES.flatMap(([, table]) => (table.kind === "plan" ? fileColumnsOf(table) : []))
  for (const column of columns)
    if (column.nextTime === "emptied" || !["code", "prose", "label"].includes(column.holds))
      expect(() => emptier(column)).not.toThrow()
})
