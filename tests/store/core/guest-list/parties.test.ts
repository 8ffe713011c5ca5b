import { expect, test, vi } from "vitest"
import { GET as replyForm } from "@/app/p/[link]/reply/route"
import { GET as home } from "@/app/p/[link]/route"
import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { loadInvitees, replyFormFor } from "@/lib/core/guest-list/queries/form"
import { createWithParty } from "@/lib/core/guest-list/store/edit"
import { writtenBy } from "@/lib/core/imports/schema/preview"
import { rosterSheet } from "@/lib/core/people/rules/roster-sheet"
import { draftOf, sentOf } from "@/lib/core/people/rules/typed-value"
import { participantInput } from "@/lib/core/people/schema"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { textIn } from "@/lib/kernel/worded"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { partiesOf } from "@/lib/seating/rules/parties"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { replyPageFor } from "@/lib/workflows/personal-page/store/reply"
import { remarksOf } from "@/lib/workflows/publishing/queries/addressees"
import { firstLinesOf } from "@/lib/workflows/publishing/queries/first-lines"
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

const GALA = `Name,Email,Party,RSVP,Main course
Beth Bishop,beth@example.org,Bishop,,Beef
Ben Bishop,,Bishop,,Salmon
Elena Eaton,elena@example.org,Eaton,Yes,Beef
Ewan Eaton,ewan@example.org,Eaton,Yes,Beef`

async function gala() {
  const forum = await conference()
  await forum.addProgramme()
  accepted(await forum.addPeople(GALA))
  await forum.openForm()
  const replies = async () => (await loadAttendees(db(), forum.eventId)).map(({ reply }) => reply).join(" ")
  return { ...forum, replies }
}

test("the reply form answers for a partner without an address, and for nobody else", async () => {
  const { answer, idOf, byIds, table, replies, delegateOf } = await gala()
  const partners = async (name, reply, answers = {}) => [{ id: await idOf(name), reply, answers, diet: "No nuts" }]
  const shown = async (name) => (await replyPageFor(await delegateOf(name), NOW)).partners
  expect(await shown("Beth Bishop")).toMatchObject([{ name: "Ben Bishop", isAnsweredFor: true }])
  expect(await shown("Elena Eaton")).toMatchObject([{ name: "Ewan Eaton", isAnsweredFor: false }])
  const beef = await byIds({ "Main course": "Beef" })
  accepted(await answer("Beth Bishop", { partners: await partners("Ben Bishop", "SAME", beef) }))
  expect((await table())["Ben Bishop"]).toMatchObject({ Reply: "Coming", "Main course": "Beef" })
  accepted(await answer("Beth Bishop", { reply: "DECLINED", partners: await partners("Ben Bishop", "SAME") }))
  accepted(await answer("Elena Eaton", { reply: "DECLINED", partners: await partners("Ewan Eaton", "SAME") }))
  expect(await replies()).toBe("DECLINED DECLINED DECLINED COMING")
  expect(await db().participation.count({ where: { diet: "No nuts" } })).toBe(1)
})

test("a typed guest who is in the party already is that person", async () => {
  const { answer, replies } = await gala()
  accepted(await answer("Beth Bishop", { guests: [{ name: "ben  bishop", answers: {}, diet: "" }] }))
  expect(await replies()).toBe("COMING COMING COMING COMING")
})

test("a partner without an address hears of their seat through the other, and is not left to be told", async () => {
  const { actor, eventId, publish, idOf, event, linkOf, setCell } = await gala()
  expect(await replyFormFor(actor, eventId)).toMatchObject({ unanswered: 2 })
  expect(await loadInvitees(db(), eventId, false)).toEqual([await idOf("Beth Bishop")])
  accepted(await seatEverybody(actor, { eventId }))
  await publish()
  const [ben, beth] = [await idOf("Ben Bishop"), await idOf("Beth Bishop")]
  expect(await db().handMessage.count({ where: { participationId: ben } })).toBe(0)
  const reading = { tx: db(), event: await event(), now: NOW }
  const plan = (await latestPublished(db(), eventId)).snapshot
  const seatLine = expect.stringMatching(/^Ben Bishop at Dinner: Table \d+, seat \d+$/)
  const { linesOf } = await firstLinesOf({ ...reading, plan }, () => [])
  expect(linesOf(beth, "en", true)).toContainEqual(seatLine)
  const remarks = await remarksOf(reading, { before: { ...plan, seating: [] }, after: plan, changeIds: [] })
  expect(remarks.filter(({ id }) => id === beth).map(({ words }) => textIn(words, "en"))).toContainEqual(seatLine)
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  const read = async (handler, name) => {
    const link = await linkOf(name)
    return (await handler(new Request(`http://localhost/p/${link}`), { params: Promise.resolve({ link }) })).text()
  }
  expect(await read(home, "Beth Bishop")).toContain("Ben Bishop at Dinner: Table")
  expect(await read(replyForm, "Beth Bishop")).toMatch(/Will Ben Bishop come\?.*?checked="" value="SAME"/)
  accepted(await setCell("Elena Eaton", "reply", "DECLINED"))
  expect(await read(home, "Elena Eaton")).toContain("Your apologies do not cover Ewan Eaton")
  vi.restoreAllMocks()
})

test("rows of places without a name are all kept, with their reply", async () => {
  const { eventId, addPeople, preview } = await conference()
  const rows = [
    "Al,Orr,Oakline Homes,Oakline,Yes",
    ...Array(3).fill("Guest,TBC,Oakline Homes,Oakline,Yes"),
    ...Array(2).fill("TBC,,Mercer Law,Mercer,Yes"),
    ...Array(2).fill("Guest,TBC,,Harbour Bank,Yes"),
  ]
  const text = ["First name,Surname,Company,Table,RSVP", ...rows].join("\n")
  accepted(await addPeople(text))
  expect((await loadAttendees(db(), eventId)).map(({ reply }) => reply)).toEqual(Array(8).fill("COMING"))
  expect(writtenBy(await preview(text))).toBe(0)
})
