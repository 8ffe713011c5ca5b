// @module-tag long
import { expect, test } from "vitest"
import { importScheduleFile } from "@/lib/cli/demo/import-files"
import { loadQuestions } from "@/lib/core/guest-list/queries/questions"
import { FILE_COUNTS } from "@/lib/core/imports/rules/by-hand"
import { openQuestions, writtenBy } from "@/lib/core/imports/schema/preview"
import { rosterSheet } from "@/lib/core/people/rules/roster-sheet"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { conference, FRIDAY } from "./conference"

freshDatabase({ forEachTest: true })

const HEADINGS = "Timestamp,Name,Email,Ticket,Workshop,Dinner,Your dinner guest,Main course"
const PEOPLE = `${HEADINGS}
2027-01-01 10:00,Ann Young,ann@example.org,Both days,Maps,Yes,Alex Young,Beef
2027-01-01 11:00,Tom Reed,tom@example.org,Both days,Maps,Yes,,Salmon
2027-01-01 12:00,Eve Hill,eve@example.org,Thursday only (includes lunch),Maps,No,,
2027-01-01 13:00,Liam Hart,liam@example.org,Friday only,,No,,
2027-01-01 14:00,Ida Moss,ida@example.org,Both days,Coins,Yes,,Beef`

test.each([true, false])(
  "a form's export gives days, sessions, limits and guests (list first: %s)",
  async (isListFirst) => {
    const { actor, eventId, addPeople, addProgramme, publish, table, schedule, list, idOf } = await conference()
    if (isListFirst) accepted(await addPeople(PEOPLE))
    await addProgramme(2)
    if (!isListFirst) accepted(await addPeople(PEOPLE))
    expect(await table()).toMatchObject({
      "Ann Young": {
        Reply: "Coming",
        Days: "All days",
        Workshop: "Maps",
        Dinner: "Yes",
        Guests: "Alex Young",
        "Main course": "Beef",
      },
      "Alex Young": { Reply: "Coming", Days: "Chosen sessions only", Dinner: "Yes", "Guest of": "Ann Young" },
      "Eve Hill": { Workshop: "Maps (waiting, no. 1)" },
    })
    const totals = (await list()).totals.map(({ title, lines }) => [title, ...lines.map(({ count }) => count)])
    expect(totals).toEqual([
      ["Days", 4, 4],
      ["Workshop", 2, 1],
      ["Dinner", 4],
      ["Main course", 2, 1, 1],
    ])
    accepted(await seatEverybody(actor, { eventId }))
    expect(await db().seatAssignment.count()).toBe(4)
    await publish()
    expect(await schedule("Liam Hart")).toEqual(["Closing plenary"])
    expect(await schedule("Eve Hill")).toEqual(["Keynote", "Panel"])
    expect(await schedule("Alex Young")).toEqual(["Dinner"])
    expect(await db().handMessage.count({ where: { participationId: await idOf("Alex Young") } })).toBe(0)
  },
)

test("each value is shown with its count, an unknown one is a question, and the answer is remembered", async () => {
  const { preview, addPeople, table } = await conference()
  const file = (name) =>
    `Name,Dinner\nAnn Young,Yes\nTom Reed,Yes\nEve Hill,No\nIda Moss,Yes +1\n${name},Yes (waitlist)`
  const first = await preview(file("Liam Hart"))
  const values = first.questions.filter(({ code }) => code === "value_meaning")
  expect(values.map(({ data, count, answer }) => [data.value, count, answer])).toEqual([
    ["Yes", 2, "yes"],
    ["No", 1, "no"],
    ["Yes +1", 1, "withGuest"],
    ["Yes (waitlist)", 1, null],
  ])
  accepted(await addPeople(file("Liam Hart"), { [values[3].key]: "no" }))
  accepted(await addPeople(file("Zoe Park")))
  expect(await table()).toMatchObject({ "Zoe Park": { Dinner: "No" }, "Guest of Ida Moss": { Dinner: "Yes" } })
})

test("a new value of a known choice is a question", async () => {
  const { preview, addPeople } = await conference()
  accepted(await addPeople(PEOPLE))
  const next = await preview(PEOPLE.replace("Coins", "Cions"))
  expect(openQuestions(next).map(({ data }) => data.value)).toEqual(["Cions"])
})

test.each([
  ["in capitals", (headings) => headings.toUpperCase()],
  ["with other spaces", (headings) => headings.replace("Main course", "Maincourse")],
])("headings typed again %s name the same columns", async (_, retype) => {
  const { addPeople, addProgramme, table } = await conference()
  const headings = "Name,Email,Reply,Workshop,Main course"
  const rows = "\nAnn Young,ann@example.org,Yes,Maps,Beef\nTom Reed,tom@example.org,Yes,Coins,Salmon"
  await addProgramme()
  accepted(await addPeople(headings + rows))
  const before = await table()
  accepted(await addPeople(retype(headings) + rows.replace("Beef", "Salmon")))
  expect(await table()).toEqual({ ...before, "Ann Young": { ...before["Ann Young"], "Main course": "Salmon" } })
})

test("the latest row counts, an emptied cell withdraws, and a repeated file overwrites no later answer", async () => {
  const { addPeople, addProgramme, setCell, preview, table } = await conference()
  await addProgramme()
  accepted(await addPeople(PEOPLE))
  accepted(await setCell("Tom Reed", "Workshop", "Coins"))
  accepted(await setCell("Ida Moss", "reply", "DECLINED"))
  expect(writtenBy(await preview(PEOPLE))).toBe(0)
  const later = "2027-01-03 09:00,Ann Young,ann@example.org,Both days,,Yes,,Salmon"
  accepted(await addPeople(PEOPLE.replace("\n", `\n${later}\n`)))
  const people = await table()
  expect(people["Ann Young"]).toEqual({ Reply: "Coming", Days: "All days", Dinner: "Yes", "Main course": "Salmon" })
  expect(people).toMatchObject({ "Tom Reed": { Workshop: "Coins" }, "Ida Moss": { Reply: "Declined" } })
  expect(people).not.toHaveProperty("Alex Young")
})

test.each([
  [
    "Name,RSVP\nCy and Di Marsh,Yes\nMr and Mrs Rook,Yes\nAda Quill +1,Yes",
    { "Di Marsh": "Cy Marsh", "Mrs Rook": "Mr Rook", "Guest of Ada Quill": "Ada Quill" },
  ],
  ["Name,RSVP,Plus one\nAda Quill,Yes,Tom Quill\nBen Rook,Yes,", { "Tom Quill": "Ada Quill" }],
  [
    "Name,Email,Partner\nVera Egan,v@example.org,Niall Egan\nNiall Egan,,Vera Egan\nAl Orr,a@example.org,Bo Orr\nBo Orr,b@example.org,Al Orr",
    { "Niall Egan": "Vera Egan" },
  ],
  [
    "Name,Email,Partner\nTom Quill,,Ada Quill\nAda Quill,a@example.org,\nKate Healy,k@example.org,\nGuest of Kate Healy,,",
    { "Tom Quill": "Ada Quill", "Guest of Kate Healy": "Kate Healy" },
  ],
])("%j makes the parties %j, once", async (file, parties) => {
  const { addPeople, preview, table } = await conference()
  accepted(await addPeople(file))
  const guests = Object.entries(await table()).flatMap(([name, cells]) =>
    cells["Guest of"] ? [[name, cells["Guest of"]]] : [],
  )
  expect(Object.fromEntries(guests)).toEqual(parties)
  expect(writtenBy(await preview(file))).toBe(0)
})

test("whoever declines stays on the list with that reply, and a cancelled row is left out", async () => {
  const { addPeople, table } = await conference()
  accepted(
    await addPeople(`Name,Email,Will you attend?
Ada Quill,ada@example.org,Yes
Ben Rook,ben@example.org,No
Cy Marsh,cy@example.org,Yes
Di Marsh,di@example.org,Yes
Ada Quill,ada@example.org,No
Di Marsh,di@example.org,Cancelled`),
  )
  const replies = Object.entries(await table()).map(([name, { Reply }]) => `${name}: ${Reply}`)
  expect(replies).toEqual(["Ada Quill: Declined", "Ben Rook: Declined", "Cy Marsh: Coming"])
})

test("an import is undone and redone with its answers and guests", async () => {
  const { addPeople, addProgramme, table, undo } = await conference()
  await addProgramme(2)
  accepted(await addPeople(PEOPLE))
  const imported = await table()
  accepted(await undo())
  expect([await db().person.count(), await db().questionAnswer.count()]).toEqual([0, 0])
  accepted(await undo(true))
  expect(await table()).toEqual(imported)
})

test("the export is imported again without a change", async () => {
  const { actor, eventId, addPeople, addProgramme, setCell, preview, list } = await conference()
  await addProgramme(2)
  accepted(await addPeople(PEOPLE))
  accepted(await setCell("Tom Reed", "guests", "+1"))
  accepted(await setCell("Liam Hart", "reply", "DECLINED"))
  accepted(await seatEverybody(actor, { eventId }))
  const { rows, added } = await list()
  const sheet = rosterSheet(rows, true, wordsFor("en", "people"), { assembly: "ordinary", inUse: [], added })
  const lines = [sheet.columns.map(({ header }) => header), ...sheet.rows].map((cells) =>
    cells.map((cell) => `"${cell ?? ""}"`).join(),
  )
  const again = await preview(lines.join("\n"))
  expect(openQuestions(again)).toEqual([])
  expect(again.tables.flatMap((table) => table.rows).flatMap(({ changes = [] }) => changes)).toEqual([])
  expect(again.counts).toMatchObject({ unchanged: rows.length, create: 0 })
  expect(await loadQuestions(db(), eventId)).toHaveLength(3)
})

test("a column with the guest's dish is the guest's answer, and a file replaces an entered one only if that is chosen", async () => {
  const { addPeople, table, setCell } = await conference()
  const file = (dish) => `Name,Email,Main course,Bringing a plus-one? Their name,Plus-one's main course
Ann Young,ann@example.org,Beef,Sam Young,${dish}
Tom Reed,tom@example.org,Salmon,,`
  const dishes = async () =>
    Object.fromEntries(Object.entries(await table()).map(([name, row]) => [name, row["Main course"]]))
  accepted(await addPeople(file("Risotto")))
  expect(await dishes()).toEqual({ "Ann Young": "Beef", "Sam Young": "Risotto", "Tom Reed": "Salmon" })
  accepted(await setCell("Sam Young", "Main course", "Beef"))
  expect(await addPeople(file("Risotto"))).toMatchObject({ ok: false, refusal: { code: "nothing_to_import" } })
  expect(await dishes()).toMatchObject({ "Sam Young": "Beef" })
  expect(await addPeople(file("Salmon"))).toMatchObject({ ok: false, refusal: { code: "nothing_to_import" } })
  expect(await dishes()).toMatchObject({ "Sam Young": "Beef" })
  accepted(await addPeople(file("Salmon"), FILE_COUNTS))
  expect(await dishes()).toMatchObject({ "Ann Young": "Beef", "Sam Young": "Salmon" })
})

test.each([
  ["Main course", "Vegetarian", ""],
  ["Main course,Diet", "Vegetarian,No nuts", "No nuts"],
  ["Main course,Notes", "Vegetarian,Nut allergy", "Nut allergy"],
  ["Main course,Plus-one,Plus-one's main course", "Beef,Sam Young,Vegetarian", ""],
])("a dish is no diet: %s", async (headings, cells, diet) => {
  const { addPeople, table } = await conference()
  accepted(await addPeople(`Name,Email,${headings}\nAnn Young,ann@example.org,${cells}`))
  expect((await table())["Ann Young"]["Main course"]).toBe(cells.split(",")[0])
  expect(await db().participation.findFirstOrThrow({ where: { person: { name: "Ann Young" } } })).toMatchObject({
    diet,
  })
})

test("the preview counts a speaker whom the programme has named as changed, not as new", async () => {
  const { actor, eventId, addPeople, preview } = await conference()
  accepted(await addPeople("Name\nAnn Young\nTom Reed"))
  const programme = `Date,Start,End,Session,Room,Speaker\n${FRIDAY},11:00,12:00,Bees,Hall,"Hana Novak, Peter Walsh"`
  accepted(await editPlan(importScheduleFile)(actor, eventId, Buffer.from(programme), "programme.csv"))
  const speakers = "Name,Email\nHana Novak,hana@example.org\nPeter Walsh,"
  const { counts, notes } = await preview(speakers)
  expect(counts).toMatchObject({ create: 0, update: 2 })
  expect(notes.map(({ code }) => code)).not.toContain("people_appended")
  accepted(await addPeople(speakers))
  expect(await db().participation.count({ where: { eventId, sessionsOnly: false } })).toBe(4)
})
