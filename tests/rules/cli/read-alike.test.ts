import { readdirSync } from "node:fs"
import { expect, test } from "vitest"
import { noAsides } from "@/lib/cli/files/asides"
import { readRoster } from "@/lib/cli/files/roster"
import { tablesOf } from "@/lib/cli/files/tables"
import { guestsIn } from "@/lib/cli/lodge/read"
import { planEventPeople } from "@/lib/core/people/rules/import/event-plan"
import { EMPTY_EVENT, eventReader } from "@/lib/core/people/rules/import/event-reader"
import { PLANNED_FIELDS } from "@/lib/core/people/schema/fields"
import { pick } from "@/lib/kernel/pick"
import { readGuests } from "../../support/imports/lists/lodging"
import { readPhoneList } from "../../support/imports/lists/people"
import { readSheets } from "../../support/imports/read"
import { person } from "../../support/plain"
import { expectConsole } from "../../support/quiet"

const FILES = readdirSync("tests/fixtures", { recursive: true }).map((name) => `tests/fixtures/${name}`)
/** The doubtful inputs of releases end with a question by design. */
const samples = (pattern: RegExp) =>
  FILES.filter((file) => pattern.test(file) && !file.includes("doubtful-") && /\.(csv|txt|xlsx|docx)$/.test(file))
const readBeds = (file: string, asides = noAsides()) => guestsIn(file, { answers: [], asides, locale: "en" })

test.each(samples(/people[-/]|directory-|roster|name-list|names-in-cell|formula-names|phones/))(
  "command and page read the same people in %s",
  async (file) => {
    expectConsole(/--answer "(?:people-western|outlook|outlook-zh)\.csv=/)
    const { list, context, readEntries } = eventReader("congress", [])
    const judge = (rows) => planEventPeople(readEntries(rows, []), EMPTY_EVENT)
    const page = readSheets(list, context, await tablesOf(file, { answers: [], locale: "en" }), { judge })
    const { people } = await readRoster(file, noAsides())
    expect(page.open).toEqual([])
    expect(people).toMatchObject(page.writes.people.map(({ values }) => pick(values, PLANNED_FIELDS)))
  },
)

test.each(samples(/guests|number-(date|january)|word-short-row/))(
  "command and page read the same stays in %s",
  async (file) => {
    const asides = noAsides()
    const guests = await readBeds(file, asides)
    const people = guests.map(({ id, name, sex }) => person(id, { name, sex }))
    const event = { startsOn: guests[0].arrivesOn, endsOn: guests[0].leavesOn }
    const page = readGuests(await tablesOf(file, { answers: [], locale: "en" }), { people, event })
    expect(page.open).toEqual([])
    // Only those who need no bed are missing from this event's list.
    const lost = page.rows.filter(({ status }) => status === "error").map(({ row }) => row)
    expect(lost).toEqual(asides.notes.filter(({ key }) => key === "problems.guest_stays_not").map(({ line }) => line))
    expect(page.writes.needs).toMatchObject(
      guests.map(({ id, arrivesOn, leavesOn, stepFree }) => ({ participationId: id, arrivesOn, leavesOn, stepFree })),
    )
  },
)

test.each([
  ["people-twice.csv", "name", ["James Holt", "James Holt", "Ines Dorran"]],
  ["people-wheelchair.csv", "wheelchair", [true, false]],
])("%s gives the right %s", async (name, field, expected) => {
  const { people } = await readRoster(`tests/fixtures/lists/${name}`, noAsides())
  expect(people.map((each) => each[field])).toEqual(expected)
})

test("a name in two columns is whole, for guests and in the phone list", async () => {
  expect(await readBeds("tests/fixtures/lists/guests-name-columns.csv")).toMatchObject([
    { name: "Marta Quill" },
    { name: "Owen Brackley" },
  ])
  const { writes } = readPhoneList(
    await tablesOf("tests/fixtures/lists/again-directory-columns.csv", { answers: [], locale: "en" }),
  )
  expect(writes).toMatchObject([{ values: { name: "卞有福", phone: "13900004444" } }])
})
