// @module-tag long
import { expect, onTestFinished, test, vi } from "vitest"
import { FORMS } from "@/app/p/[link]/forms/forms"
import { GET as replyForm } from "@/app/p/[link]/reply/route"
import { GET as home } from "@/app/p/[link]/route"
import { personalUnitPage } from "@/app/p/[link]/unit/personal-link"
import { loadAttendees } from "@/lib/core/guest-list/queries/attendees"
import { loadInvitees, replyFormFor } from "@/lib/core/guest-list/queries/form"
import { createWithParty } from "@/lib/core/guest-list/store/edit"
import { invitePeople } from "@/lib/core/guest-list/store/form"
import { writtenBy } from "@/lib/core/imports/schema/preview"
import { drainOutbox } from "@/lib/core/notices/store/drain"
import { rosterSheet } from "@/lib/core/people/rules/roster-sheet"
import { draftOf, sentOf } from "@/lib/core/people/rules/typed-value"
import { participantInput } from "@/lib/core/people/schema"
import { deleteParticipants } from "@/lib/core/people/store/remove"
import { textIn } from "@/lib/kernel/worded"
import { clock } from "@/lib/platform/clock"
import { db, transaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { partiesOf } from "@/lib/seating/rules/parties"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { inviteByMail } from "@/lib/session/invitations/store/send"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { replyPageFor } from "@/lib/workflows/personal-page/store/reply"
import { remarksOf } from "@/lib/workflows/publishing/queries/addressees"
import { firstLinesOf } from "@/lib/workflows/publishing/queries/first-lines"
import { mailNewAddresses } from "@/lib/workflows/publishing/store/new-addresses"
import { rewordOutbox } from "@/lib/workflows/publishing/store/reword"
import { switchOn } from "@/tests/store/core/channels/sending"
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

test("the reply form answers for a partner without an address, and for nobody else", { tags: "ci" }, async () => {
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

const SHARED = `Name,Email
Al Orr,orr@example.org
Bo Orr,ORR@example.org
Cy Fox,office@example.org
Di Kew,office@example.org
Ed Lee,office@example.org`

test("two rows with one address are a couple, unless the user or the file says otherwise", async () => {
  const { eventId, addPeople, preview, setCell } = await conference()
  const shown = await preview(SHARED)
  const asked = shown.questions.find(({ code }) => code === "couples")
  expect(asked).toMatchObject({ answer: "yes", data: { pairs: 1 } })
  const warned = [...JSON.stringify(shown).matchAll(/"email_twice".*?"name":"(\w+)/g)].map(([, name]) => name)
  expect([...new Set(warned)].sort()).toEqual(["Cy", "Di"])
  accepted(await addPeople(SHARED, { [asked.key]: "no" }))
  expect([await parties(eventId), writtenBy(await preview(SHARED))]).toEqual(["A B C D E", 0])
  accepted(await addPeople(SHARED, { [asked.key]: "yes" }))
  expect(await parties(eventId)).toBe("AB C D E")
  accepted(await setCell("Al Orr", "partner", ""))
  expect(writtenBy(await preview(SHARED))).toBe(0)
  accepted(await addPeople("Name,Email,Party\nFlo Ash,f@example.org,Ash\nGus Elm,f@example.org,\nHal Ash,,Ash"))
  expect(await parties(eventId)).toBe("A B C D E FH G")
})

test("the dishes in the row of a party are one for each, or one for all", async () => {
  const { eventId, addPeople, preview, table } = await conference()
  const text =
    "Name,Main course\nAl and Bo Orr,Beef / Salmon\nCy and Di Fox,Salmon\nEd Lee,Beef\nFlo and Gus Ash,Mac and cheese"
  accepted(await addPeople(text))
  const meals = Object.entries(await table()).map(([name, cells]) => `${name[0]} ${cells["Main course"]}`)
  expect(meals.sort().join()).toBe("A Beef,B Salmon,C Salmon,D Salmon,E Beef,F Mac and cheese,G Mac and cheese")
  expect(await db().questionOption.count({ where: { question: { eventId } } })).toBe(3)
  expect(writtenBy(await preview(text))).toBe(0)
})

async function couples() {
  const forum = await conference()
  await forum.addProgramme()
  accepted(await forum.addPeople(`${SHARED.split("\nCy")[0]}\nCy and Di Fox,fox@example.org\nEd Lee,lee@example.org`))
  await forum.openForm()
  accepted(await seatEverybody(forum.actor, { eventId: forum.eventId }))
  await forum.publish()
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  onTestFinished(() => vi.restoreAllMocks())
  const read = async (name, query = "") => {
    const link = await forum.linkOf(name)
    return (await home(new Request(`http://localhost/p/${link}${query}`), { params: Promise.resolve({ link }) })).text()
  }
  const apologise = async (name, fields = {}) =>
    editPlan(FORMS.get("leave"))(await forum.delegateOf(name), { version: "1", scope: "event", reason: "", ...fields })
  const declined = async () =>
    (await loadAttendees(db(), forum.eventId)).flatMap(({ name, reply }) => (reply === "DECLINED" ? name : [])).sort()
  return { ...forum, read, apologise, declined }
}

test("a couple with one address gets one notice, and either answers for the other", async () => {
  const { eventId, idOf, delegateOf, read } = await couples()
  expect(await loadInvitees(db(), eventId, false)).not.toContain(await idOf("Bo Orr"))
  const copies = async (name) => db().noticeRecipient.count({ where: { participationId: await idOf(name) } })
  expect([await copies("Al Orr"), await copies("Bo Orr")]).toEqual([1, 0])
  for (const name of ["Al Orr", "Bo Orr"])
    expect((await replyPageFor(await delegateOf(name), NOW)).partners).toMatchObject([{ isAnsweredFor: true }])
  vi.spyOn(clock, "now").mockReturnValue(new Date("2027-01-14T18:00:00Z"))
  expect((await read("Al Orr")).match(/Bo Orr at Dinner/g)).toHaveLength(1)
})

test("apologies ask about the guests, and cover a partner only on request", { tags: "ci" }, async () => {
  const { read, apologise, declined, idOf } = await couples()
  expect(await read("Cy Fox", "?leave=event")).toContain("Di Fox still comes")
  expect(await read("Al Orr", "?leave=event")).toContain("Bo Orr cannot come either")
  expect(await read("Cy Fox")).toContain("Di Fox at")
  accepted(await apologise("Cy Fox"))
  expect(await read("Cy Fox")).not.toContain("Di Fox at")
  expect(await apologise("Al Orr", { partners: await idOf("Ed Lee") })).toMatchObject({
    refusal: { code: "no_such_person" },
  })
  expect(await declined()).toEqual(["Cy Fox", "Di Fox"])
  accepted(await apologise("Al Orr", { partners: await idOf("Bo Orr") }))
  expect(await declined()).toEqual(["Al Orr", "Bo Orr", "Cy Fox", "Di Fox"])
})

test("the mails after apologies say who is no longer expected, and whose place stands", async () => {
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  onTestFinished(() => vi.unstubAllEnvs())
  const { apologise, idOf, event, eventId } = await couples()
  const id = await idOf("Al Orr")
  const entries = itinerariesOf((await latestPublished(db(), eventId)).snapshot, new Set([id])).get(id)
  const own = await event()
  const asking = { ...own, settings: { ...own.settings, notices: { ...own.settings.notices, invitations: true } } }
  const invite = (parts) => transaction((tx) => inviteByMail(tx, asking, parts, NOW))
  expect(await invite([id, await idOf("Bo Orr")].map((each) => [each, entries.slice(0, 1)]))).toBe(1)
  accepted(await apologise("Al Orr"))
  await invite([[id, [{ ...entries[0], cancelled: true, removed: true }]]])
  const mails = (await db().outboxMessage.findMany()).map(({ payload }) => payload.text)
  const last = mails.filter((text) => text.includes("No longer expected: Al Orr."))
  expect(last).toEqual(Array(2).fill(expect.stringMatching(/Dear Al Orr,.*Still expected: Bo Orr\./s)))
})

test("a sponsor's numbered guests are held places, which its link can name before any notice", async () => {
  const { eventId, addPeople, preview, linkOf } = await conference()
  const text = "Name,Company\nAl Orr,Harlow Bank\nHarlow Bank guest 1,Harlow Bank\nHarlow Bank guest 2,Harlow Bank"
  accepted(await addPeople(text))
  expect(await db().participation.count({ where: { eventId, person: { isPlaceholder: true } } })).toBe(2)
  expect(writtenBy(await preview(text))).toBe(0)
  const link = await linkOf("Harlow Bank")
  const page = await personalUnitPage(link, new Request(`http://localhost/p/${link}/unit`))
  expect(await page.text()).toContain("forms/unit-places")
})

test("whoever gets an address and their mail after publication is no longer to be told", async () => {
  await switchOn({ kind: "mail", url: "smtp://mail.invalid", sign: "office@example.org" })
  const { actor, eventId, addPeople, addProgramme, openForm, publish } = await conference()
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  onTestFinished(() => vi.restoreAllMocks())
  await addProgramme()
  accepted(await addPeople("Name,Email\nAl Orr,al@example.org\nBo Kew,"))
  await openForm()
  accepted(await invitePeople(actor, { eventId, body: "", toAll: false }, NOW))
  await publish()
  const later = new Date(NOW.getTime() + 600_000)
  const untold = async () => (await untoldFor(actor, later)).matters.flatMap(({ open }) => open.map(({ kind }) => kind))
  expect((await untold()).sort()).toEqual(["invite", "notice"])
  accepted(await addPeople("Name,Email\nBo Kew,bo@example.org"))
  await mailNewAddresses(later)
  await rewordOutbox(later)
  await drainOutbox(() => later, { send: async () => ({ sent: true }), close: vi.fn() })
  expect(await untold()).toEqual([])
})
