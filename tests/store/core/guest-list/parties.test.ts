import { expect, test } from "vitest"
import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { createWithParty } from "@/lib/core/guest-list/store/edit"
import { writtenBy } from "@/lib/core/imports/schema/preview"
import { rosterSheet } from "@/lib/core/people/rules/roster-sheet"
import { draftOf, sentOf } from "@/lib/core/people/rules/typed-value"
import { participantInput } from "@/lib/core/people/schema"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { partiesOf } from "@/lib/seating/rules/parties"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { conference, NOW } from "./conference"

freshDatabase({ forEachTest: true })

const NAMES = "Al Bo Cy Di Ed Flo Gus Hal Ivy Jo Kit Lu Max".split(" ")
/** A row for each value, of Al Orr, Bo Orr and so on. */
const column = (heading: string, values: string) =>
  [`Name,${heading}`, ...values.split(",").map((value, at) => `${NAMES[at]} Orr,${value}`)].join("\n")
const FOUR = column("Party", "Acme,Acme,Acme,Acme,")

/** The parties by initials, such as "AB C". A guest is in lower case. */
async function parties(eventId: string, without = "") {
  const people = (await loadAttendees(db(), eventId)).filter(({ name }) => !without.includes(name[0]))
  const initial = ({ name, guestOfId }) => (guestOfId ? name[0].toLowerCase() : name[0])
  return partiesOf(people)
    .map((party) => party.map(initial).sort().join(""))
    .sort()
    .join(" ")
}

async function exported(list, chosen?: string[]) {
  const { rows, added } = await list()
  const sheet = rosterSheet(rows, true, wordsFor("en", "people"), { assembly: "ordinary", inUse: [], added, chosen })
  return [sheet.columns.map(({ header }) => header), ...sheet.rows].join("\n")
}

test.each([
  ["couples", [column("Party", "Ash,Ash,Birch,,birch")], "AB CE D"],
  ["households", [column("家庭", "王家,王家,李家")], "AB C"],
  ["numbered bookings", [column("Booking no.", "1,1,2,3,3")], "AB C DE"],
  ["a sponsor's ten", [column("Party", `${"Acme,".repeat(10)}Ash`)], "ABCDEFGHIJ K"],
  ["too many for a table", [column("Party", `${"Acme,".repeat(12)}Acme`)], "A B C D E F G H I J K L M"],
  ["yes and no", [column("Party", "Yes,Yes,No")], "A B C"],
  ["sizes", [column("Party", "1,2,2,1,3")], "A B C D E"],
  ["politics", [column("Party", "Labour,Labour,Green")], "A B C"],
  ["a group of couples", [column("Group", "Ash,Ash,Birch,Birch,Cole,Cole,Dean,Dean,Elm,Elm")], "AB CD EF GH IJ"],
  ["a move", [column("Party", "Ash,Ash,Ash,Elm"), column("Party", "Elm,Ash,Ash,Elm")], "AD BC"],
  ["an emptied cell", [FOUR, column("Party", ",Acme,Acme,Acme,")], "A BCD E"],
  ["a late member", [FOUR, "Name,Party\nMax Orr,Acme"], "ABCDM E"],
  ["a second list with numbers", [column("Party", "21,21"), "Name,Party\nLu Orr,21\nMax Orr,21"], "AB LM"],
  ["hosts", [column("Guest of", "bo orr,,Bo Orr,")], "Bac D"],
  ["hosts on the list", [column("Notes", ",,"), column("Guest of", ",Al Orr,")], "AB C"],
  ["a host with an invited guest", ["Name,Email,Guest of\nAl Orr,,\nBo Orr,b@example.org,Al Orr"], "AB"],
  ["a host who does not come", [column("Guest of", "Acme,Acme,")], "AB C"],
])("a file with %s", async (_, files, expected) => {
  const { eventId, addPeople, preview } = await conference()
  for (const text of files) accepted(await addPeople(text))
  expect(await parties(eventId)).toBe(expected)
  expect(await db().group.count({ where: { eventId } })).toBe(0)
  expect(writtenBy(await preview(files.at(-1)))).toBe(0)
})

test.each(["Sponsor", "Group"])("%s is read as parties on request, also in a second import", async (heading) => {
  const { eventId, addPeople, preview, undo } = await conference()
  const text = column(heading, "Ash,Ash,Birch,Birch,Birch,Cole,Cole")
  accepted(await addPeople(text))
  expect(await parties(eventId)).toBe("A B C D E F G")
  const { key } = (await preview(text)).questions.find(({ code }) => code === "column_use")
  accepted(await addPeople(text, { [key]: "party" }))
  expect([await parties(eventId), writtenBy(await preview(text))]).toEqual(["AB CDE FG", 0])
  accepted(await undo())
  expect(await parties(eventId)).toBe("A B C D E F G")
})

test("a party stays together when members are absent, cleared or removed", async () => {
  const { actor, eventId, addPeople, preview, setCell, table, list, idOf, undo } = await conference()
  accepted(await addPeople(FOUR))
  expect((await table())["Cy Orr"].Partner.split("; ").sort()).toEqual(["Al Orr", "Bo Orr", "Di Orr"])
  expect(await parties(eventId, "AC")).toBe("BD E")
  expect(writtenBy(await preview(await exported(list)))).toBe(0)
  for (const name of ["Al Orr", "Bo Orr", "Cy Orr", "Di Orr"]) {
    const rest = `${"ABCD".replace(name[0], "")} E`
    accepted(await deleteParticipants(actor, { eventId, ids: [await idOf(name)] }))
    expect(await parties(eventId)).toBe(rest)
    accepted(await undo())
    expect(await parties(eventId)).toBe("ABCD E")
  }
  accepted(await setCell("Al Orr", "partner", ""))
  expect([await parties(eventId), writtenBy(await preview(FOUR))]).toEqual(["A BCD E", 0])
  accepted(await setCell("Bo Orr", "partner", "Cy Orr; Ed Orr"))
  expect(await parties(eventId)).toBe("A BCE D")
})

test("rows that all name each other are a party", async () => {
  const { eventId, addPeople } = await conference()
  const rows = "a@example.org,Bo Orr; Cy Orr|b@example.org,Al Orr; Cy Orr|c@example.org,Al Orr; Bo Orr".split("|")
  accepted(await addPeople(["Name,Email,Partner", ...rows.map((row, at) => `${NAMES[at]} Orr,${row}`)].join("\n")))
  expect(await parties(eventId)).toBe("ABC")
})

test.each([
  ["a new group", column("Notes", ",,"), column("Group", "Red,Red,Red"), "A B C"],
  ["another organisation", column("Company", "Acme"), column("Company", "Tate"), "A"],
  [
    "another phone",
    "Name,Phone,Company\nAl Orr,07700 900001,Acme",
    "Name,Phone,Company\nAl Orr,07700 900002,Tate",
    "A A",
  ],
  ["a name twice", column("Company", "Acme"), "Name,Company\nAl Orr,Tate\nAl Orr,Kew", "A A A"],
])("a name alone finds a listed person, or not, with %s", async (_, first, second, expected) => {
  const { eventId, addPeople } = await conference()
  for (const text of [first, second]) accepted(await addPeople(text))
  expect(await parties(eventId)).toBe(expected)
})

test("an export of a few columns changes no guest", async () => {
  const { addPeople, preview, list } = await conference()
  accepted(await addPeople("Name,Email,Guests\nAl Orr,a@example.org,Kit Orr"))
  const again = await preview(await exported(list, ["name", "email", "guests", "host", "partner"]))
  expect([writtenBy(again), again.questions.filter(({ answer }) => answer === null)]).toEqual([0, []])
})

test("a listed name under Guests joins the party, and adds nobody", async () => {
  const { eventId, addPeople, setCell, undo } = await conference()
  accepted(await addPeople(column("Party", "Ash,Ash,")))
  accepted(await setCell("Cy Orr", "guests", "al orr; Kit Orr"))
  expect(await parties(eventId)).toBe("ABCk")
  accepted(await undo())
  expect(await parties(eventId)).toBe("AB C")
})

test.each([
  ["Cy Orr", "AB CM D D"],
  ["Al Orr", "ABM C D D"],
  ["Kit Orr", "AB C D D Mk"],
  ["", "AB C D D M"],
  ["Di Orr", "AB C D D"],
])("a person who is added with “%s”", async (comesWith, expected) => {
  const { actor, eventId, addPeople, undo } = await conference()
  accepted(await addPeople("Name,Party,Company\nAl Orr,Ash,\nBo Orr,Ash,\nCy Orr,,\nDi Orr,,Kew\nDi Orr,,Tate"))
  const person = participantInput.parse(sentOf({ ...draftOf(null), name: "Max Orr" }))
  const added = await editPlan(createWithParty)(actor, { ...person, eventId, comesWith }, NOW)
  expect([added.ok, await parties(eventId)]).toEqual([expected.includes("M"), expected])
  if (added.ok) accepted(await undo())
  expect(await parties(eventId)).toBe("AB C D D")
})
