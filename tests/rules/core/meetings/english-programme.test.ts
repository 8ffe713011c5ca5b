import { expect, test } from "vitest"
import { traitsOf } from "@/lib/core/events/rules/assembly"
import { parseScope } from "@/lib/core/meetings/rules/scope"
import { kindOfTitle } from "@/lib/core/meetings/schema/kinds"
import { CATEGORIES } from "@/lib/core/people/schema/fields"
import { VENUES } from "@/lib/core/venues/rules/import/list"
import { readVenueRows } from "@/lib/core/venues/rules/import/read-rooms"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { recogniseTables } from "@/lib/workflows/start/rules/recognise"
import { meeting, person, planOf, room } from "@/tests/rules/schedule/conflicts/plans"
import { judgedSchedule } from "@/tests/support/imports/lists/schedule"
import { readSheets, sheetOf } from "@/tests/support/imports/read"
import { LONDON, NEW_YORK, pretendProfile } from "@/tests/support/office-profile"

const participants = ["Inés D'Arcy", "Jan de Wit", "Ann Lee"].map((name) => ({ id: name, name }))
const roster = { groups: [{ name: "Media", shortName: "" }], participants }
const utc = (minutes: number) => new Date(minutes * 60_000).toISOString().slice(5, 16)
const rooms = [room("oak", { name: "Oak Room" })]
const imported = (text: string, { zone }, answers = {}) =>
  judgedSchedule([sheetOf(text)], { answers, event: { zone, startsOn: null, endsOn: null, roster, rooms } })

test.each([
  [
    "Date|Start|End|Session|Room|Speaker|Attendees\n03/04/2027|9:30 am|12:00 pm|Welcome|Oak Room|Jan de Wit|Everyone",
    LONDON,
  ],
  ["Date|Time|Event|Location|Host|Who\n4/3/2027|9:30–12:00|Welcome|Oak Room|Jan de Wit|All", NEW_YORK],
  [
    "Day|Time|Topic|Venue|Presenter(s)|Audience\nSaturday, April 3, 2027|9:30am to noon|Welcome|Oak Room|Jan de Wit|All attendees",
    NEW_YORK,
  ],
  [
    "Date|From|Until|Session|Title|Where|Chair|Speakers\n3.4.27|9.30|12.00|A1|Welcome|Oak Room|Ann Lee|Jan de Wit",
    LONDON,
  ],
  ["Time|Activity|Room|Led by\nDay 1: Saturday 3rd April 2027\n9:30-12:00|Welcome|Oak Room|Jan de Wit", LONDON],
])("a programme is recognised and read without a question: %s", (text, profile) => {
  pretendProfile(profile)
  expect(recogniseTables([sheetOf(text)], "2026-12-01")).toMatchObject({
    parts: [{ kind: "schedule" }],
    days: { startsOn: "2027-04-03" },
  })
  const { open, writes } = imported(text, profile)
  expect(open).toEqual([])
  const [{ entry }] = writes.items
  expect([entry.title, entry.roomId, utc(entry.from), entry.to - entry.from]).toEqual([
    "Welcome",
    "oak",
    profile === LONDON ? "04-03T08:30" : "04-03T13:30",
    150,
  ])
  const role = text.includes("|Host|") ? { role: "CHAIR", moderator: true } : { role: "SPEAK" }
  expect(entry.scopes).toContainEqual({ ...role, kind: "PERSON", ref: "", participationId: "Jan de Wit" })
  expect(entry.scopes.filter(({ kind }) => kind === "TEXT")).toEqual([])
})

test("a skipped time stops its row, and either reading of a repeated time can be chosen", () => {
  pretendProfile(LONDON)
  expect(imported("Date|Time|Title\n28/03/2027|1:30 am-3:00 am|Vigil", LONDON).problems).toEqual(["time_skipped"])
  const text = "Date|Time|Title\n31/10/2027|1:30 am-3:00 am|Vigil"
  const { open, writes } = imported(text, LONDON)
  expect(writes.items).toEqual([])
  const starts = open[0].options.map(({ id }) =>
    utc(imported(text, LONDON, { [open[0].key]: id }).writes.items[0].entry.from),
  )
  expect(starts).toEqual(["10-31T00:30", "10-31T01:30"])
})

test.each([
  ["Everyone", CATEGORIES],
  ["all attendees", CATEGORIES],
  ["全体员工", CATEGORIES],
  ["Guests, Staff", ["INVITED", "STAFF"]],
  ["Media", ["Media"]],
  ["Lee, Ann", ["Ann Lee"]],
  ["Ann Lee, Jan de Wit, and Dr Ines D’Arcy", ["Ann Lee", "Jan de Wit", "Inés D'Arcy"]],
  ["Tom Roe and Ann Lee (Acme) & Kim Poe; Jan De Wit", ["Tom Roe", "Ann Lee", "Kim Poe", "Jan de Wit"]],
  ["Research and Development", ["Research and Development"]],
])("the people of %s", (text, expected) => {
  pretendProfile(LONDON)
  expect(parseScope(text, roster).items.map(({ ref, participationId }) => participationId ?? ref)).toEqual(expected)
})

test.each([
  ["Gala dinner", "MEAL"],
  ["Coffee break", "BREAK"],
  ["Welcome reception", "RECEPTION"],
  ["Panel: What funders want", "PANEL"],
  ["Opening keynote: Soil", "TALK"],
  ["Solar panel recycling", "OTHER"],
  ["Lunch (buffet)", "MEAL"],
  ["欢迎晚宴", "MEAL"],
  ["Registration and coffee", "REGISTRATION"],
  ["Dinner committee", "OTHER"],
  ["The future of coffee", "OTHER"],
  ["Workshop: Registration", "WORKSHOP"],
])("%s is of the kind %s, except at a congress", (title, kind) => {
  expect(kindOfTitle(title)).toBe("OTHER")
  expect(kindOfTitle(title, traitsOf("ordinary"))).toBe(kind)
})

test.each([
  "Venue|Room|Theatre|U-shape\nMill|Oak Room|80|24",
  "Venue|Room|Capacity\nMill|Oak Room|Theatre 80, U-shape 24",
  "Building|Space|Seats|Setup\nMill|Oak Room|80|Theatre\nMill|Oak Room|24|U-shape",
])("rooms have their layouts: %s", (text) => {
  pretendProfile(LONDON)
  expect(recogniseTables([sheetOf(text)], "2026-12-01").parts[0].kind).toBe("rooms")
  const judge = (rows) => {
    const writes = readVenueRows(rows, [])
    for (const { row } of writes.rooms) row.settle("create")
    return { writes }
  }
  const { open, writes } = readSheets(VENUES, {}, [sheetOf(text)], { judge })
  expect(open).toEqual([])
  expect(writes.rooms[0].layouts).toEqual([
    { layout: "Theatre", capacity: 80 },
    { layout: "U-shape", capacity: 24 },
  ])
})

test("a speaker in two sessions at once is a conflict", () => {
  pretendProfile(LONDON)
  const text =
    "Date|Time|Session|Speaker\n3/4/2027|9:00-10:00|Tax|Ann Lee and Jan de Wit\n3/4/2027|9:30-10:30|Law|Dr Ann Lee"
  const meetings = imported(text, LONDON).writes.items.map(({ entry }) => meeting(entry.title, "", "", "", entry))
  const found = findConflicts(planOf(meetings, { participants: participants.map(({ id }) => person(id)) }))
  expect(found.flatMap(({ people }) => people)).toEqual(["Ann Lee"])
})

test("notes and an empty programme are not taken for people", () => {
  const tables = [sheetOf("Spring Forum\nFinal Draft", { sheet: "Read me" }), sheetOf("Date|Start|End|Session|Room")]
  expect(recogniseTables(tables, "2026-12-01").parts.map(({ kind }) => kind)).toEqual([null, null])
})
