import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, describe, expect, test } from "vitest"
import { readAs } from "@/lib/cli/conflicts/read-as"
import { readRooms } from "@/lib/cli/conflicts/rooms-file"
import { noAsides } from "@/lib/cli/files/asides"
import { roomsIn } from "@/lib/core/meetings/rules/places"
import { fromMinutes } from "@/lib/kernel/interval"
import { stampOf } from "@/lib/kernel/zoned"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { byCommand, onPage } from "@/tests/support/imports/schedule-readers"

const folder = mkdtempSync(join(tmpdir(), "shapes-"))
afterAll(() => rmSync(folder, { recursive: true }))

let count = 0
function fileOf(text: string): string {
  const path = join(folder, `file${++count}.${text.startsWith("BEGIN") ? "ics" : "csv"}`)
  writeFileSync(path, text)
  return path
}
const calendar = (head: string, ...entries: string[]): string =>
  `BEGIN:VCALENDAR\n${head}\n${entries.map((entry, at) => `BEGIN:VEVENT\nUID:${at}\n${entry}\nEND:VEVENT\n`).join("")}END:VCALENDAR`
const NINE = "DTSTART:20270506T010000Z\nDTEND:20270506T020000Z"

const lineOf = (title: string, from: string, to: string, rooms: string[], people: string): string =>
  [title, `${from.slice(8)}-${to.slice(11)}`, rooms.filter(Boolean).join("+"), people].filter(Boolean).join("|")

/** The sessions of a file, which the command and the page's board must read alike and without a question. */
async function read(text: string, rooms: string[] = []): Promise<string[]> {
  const file = fileOf(text)
  const list =
    rooms.length > 0 ? ["--rooms", fileOf(["Room,Capacity", ...rooms.map((name) => `${name},9`)].join("\n"))] : []
  const { plan } = await byCommand(file, ...list)
  const ofCommand = plan.meetings.map((meeting) => {
    const { title, from, to, room, otherRooms = [], people } = readAs(meeting, prepare(plan), null)
    return lineOf(
      title,
      from,
      to,
      [room, ...otherRooms].map((name) => name.replace(/.*·/, "")),
      people.join("、"),
    )
  })
  const { open, timetable } = await onPage(file, { rooms })
  expect(open).toEqual([])
  const stamp = (minutes: number) => stampOf(fromMinutes(minutes), timetable.zone)
  const nameOf = (id: string) => timetable.rooms.find((room) => room.id === id).name
  expect(
    timetable.sessions.map(({ title, from, to, roomIds, people }) =>
      lineOf(title, stamp(from), stamp(to), roomIds.map(nameOf), people),
    ),
  ).toEqual(ofCommand)
  return ofCommand
}

describe("grids", () => {
  const grid = (head: string): string =>
    `2027-05-06\n${head}\n9:00-10:00,Soil and seed,Bees in town\n10:00-11:00,Dry stone walls,Old apple trees`

  test.each([
    ["Time", "Main Hall", "Ash Room"],
    ["", "Barn", "Orangery"],
    ["Zeit", "Großer Saal", "Kleiner Saal"],
    ["Hora", "Sala Verde", "Patio Norte"],
    ["Время", "Библиотека", "Студия"],
    ["时间", "松涛", "竹韵"],
  ])("are told by their shape: %s, %s, %s", async (corner, first, second) => {
    expect(await read(grid(`${corner},${first},${second}`))).toEqual([
      `Soil and seed|06 09:00-10:00|${first}`,
      `Bees in town|06 09:00-10:00|${second}`,
      `Dry stone walls|06 10:00-11:00|${first}`,
      `Old apple trees|06 10:00-11:00|${second}`,
    ])
  })

  test("known rooms count before headings of the same word", async () => {
    const sessions = await read(grid("Time,Workshop,Hall"), ["Workshop", "Hall"])
    expect(sessions.slice(0, 2)).toEqual(["Soil and seed|06 09:00-10:00|Workshop", "Bees in town|06 09:00-10:00|Hall"])
  })

  test.each([
    "Zeit,Titel,Referent\n9:00-10:00,Boden und Saat,Ida Roth\n10:00-11:00,Alte Mauern,Jan Kern\n11:00-12:00,Bienen in der Stadt,Eva Lenz\n12:00-13:00,Obst im Winter,Ida Roth",
    "Heure,Titre,Salle\n9:00-10:00,Le sol,Grange\n10:00-11:00,Les murs,Grange",
    "Ora,Titolo,Luogo\n9:00-10:00,Il suolo,Fienile\n9:00-10:00,I muri,Cortile",
  ])("a list in another language is none: %s", async (text) => {
    const { preview, open } = await onPage(fileOf(`2027-05-06\n${text}`))
    expect(preview.sheets).toMatchObject([{ shape: "list" }])
    expect(open.map(({ code }) => code)).toContain("needed")
  })

  test("the user can switch either way", async () => {
    const asList = await onPage(fileOf(grid("Time,Barn,Orangery")), { answers: { "shape:0": "list" } })
    expect(asList.preview.sheets).toMatchObject([{ shape: "list" }])
    const file = fileOf(grid("Time,Workshop,Barn"))
    expect((await onPage(file)).preview.sheets).toMatchObject([{ shape: "list" }])
    expect((await onPage(file, { answers: { "shape:0": "grid" } })).meetings).toHaveLength(4)
  })

  test("the command says that it has guessed", async () => {
    const { asides } = await byCommand(fileOf(grid("Time,Barn,Orangery")))
    expect(asides.notes.map(({ key }) => key)).toContain("assumedUnless")
  })

  test.each([
    ["Soil\nSpeaker: Ida Roth", "Soil|Ida Roth"],
    ["Soil\nAnna Hall", "Soil|Anna Hall"],
    ["Soil\nIda Roth, Jan Kern", "Soil|Ida Roth、Jan Kern"],
    ["Soil (Ida Roth)", "Soil|Ida Roth"],
    ["Soil and seeds – Ida Roth", "Soil and seeds|Ida Roth"],
    ["Workshop – Advanced Pruning", "Workshop – Advanced Pruning"],
    ["Soil\nZoe\u0308 Roth", "Soil|Zoe\u0308 Roth"],
    ["Soil; old and new", "Soil; old and new"],
    ["**Soil**", "**Soil**"],
    ["Escape room", "Escape room"],
    ["Soil\nbring your boots", "Soil"],
  ])("the cell %j", async (cell, expected) => {
    const [first] = await read(`2027-05-06\nTime,Ash Room,Elm Room\n9:00-10:00,"${cell}",Bees`)
    expect(first.replace("|06 09:00-10:00|Ash Room", "")).toBe(expected)
  })

  test("a lunch under every room is one session, and the night belongs to the next day", async () => {
    expect(
      await read("Thursday 6 May 2027\nTime,Barn,Yard\n12:00-13:00,Lunch,Lunch\n22:00-23:30,Band,\n00:30-02:00,,Disco"),
    ).toEqual(["Lunch|06 12:00-13:00|Barn+Yard", "Band|06 22:00-23:30|Barn", "Disco|07 00:30-02:00|Yard"])
  })

  test.each([
    ["1 - 2 PM", "2 - 3 PM"],
    ["13-14", "14-15"],
  ])("the hours %s and %s are no days", async (first, second) => {
    expect(await read(`6 May 2027\nTime,Room 1,Room 2\n${first},Soil,\n${second},,Bees`)).toEqual([
      "Soil|06 13:00-14:00|Room 1",
      "Bees|06 14:00-15:00|Room 2",
    ])
  })

  test("a line across the grid is a further day, or a session without a room", async () => {
    const day = (title: string): string => `${title}\nTime,Room 1,Room 2\n9:00-10:00,Soil,\n12:00-13:00 Lunch\n`
    expect(await read(day("Thursday 6 May 2027 — Workshops") + day("Friday 7 May 2027 — Talks"))).toEqual([
      "Soil|06 09:00-10:00|Room 1",
      "Lunch|06 12:00-13:00",
      "Soil|07 09:00-10:00|Room 1",
      "Lunch|07 12:00-13:00",
    ])
  })

  test("days may follow their weekdays", async () => {
    expect(await read("May 2027\nTime,Thursday 13/05,Friday 14/05\n9:00-10:00,Soil,Bees")).toEqual([
      "Soil|13 09:00-10:00",
      "Bees|14 09:00-10:00",
    ])
  })

  test("rooms may run down and times across", async () => {
    expect(await read("6 May 2027\n,9:00-10:00,10:00-11:00\nBarn,Soil,\nOrangery,,Bees")).toEqual([
      "Soil|06 09:00-10:00|Barn",
      "Bees|06 10:00-11:00|Orangery",
    ])
  })
})

describe("lists", () => {
  test.each([
    "Thursday 6 May 2027",
    "Garden Days: Thu 6 May 2027",
    "Day 1 - Thursday 6th May 2027",
    "Day 1: 6 May 2027",
  ])("take their day from the title %s", async (title) => {
    expect(await read(`${title}\nTime,Session,Room\n9:00-10:00,Soil,Barn`)).toEqual(["Soil|06 09:00-10:00|Barn"])
  })

  test("the small hours below an evening are the next day's, and those before it are not", async () => {
    const rows = ["05:00-05:30,Birds", "23:00-00:30,Band", "00:30-01:00,Disco", "01:00-02:00,Stars"]
    const sessions = await read(["Date,Time,Title", ...rows.map((row) => `2027-05-06,${row}`)].join("\n"))
    expect(sessions).toEqual([
      "Birds|06 05:00-05:30",
      "Band|06 23:00-00:30",
      "Disco|07 00:30-01:00",
      "Stars|07 01:00-02:00",
    ])
  })

  test("bare lengths are minutes where one is too large for hours", async () => {
    expect(await read("Date,Time,Title,Length\n2027-05-06,9:00,Soil,5\n2027-05-06,9:05,Bees,40")).toEqual([
      "Soil|06 09:00-09:05",
      "Bees|06 09:05-09:45",
    ])
  })

  const repeated = (rule: string): string => `Date,Time,Title,Repeats\n2027-05-06,9:00-10:00,Choir,"${rule}"`
  test.each([
    ["Daily until 8 May 2027", "06 07 08"],
    ["Weekly, 3 times", "06 13 20"],
    ["Every weekday until 10 May", "06 07 10"],
    ["每两周，至5月21日", "06 20"],
    ["No", "06"],
  ])("a row is repeated: %s", async (rule, days) => {
    expect((await read(repeated(rule))).map((line) => line.slice(6, 8)).join(" ")).toBe(days)
  })

  test.each(["Yes", "Monthly", "Weekly on Tuesday and Friday", "Daily"])(
    "an unclear repetition is refused: %s",
    async (rule) => {
      await expect(byCommand(fileOf(repeated(rule)))).rejects.toMatchObject({
        reason: { key: "problems.repeats_unreadable" },
      })
    },
  )

  test("without headings, the lines of cells are paired", async () => {
    expect(await read('2027年5月6日,8:00-18:00,全天签到\n2027年5月7日,"9:00-10:00\n14:00-15:00","讲座\n参观"')).toEqual(
      ["全天签到|06 08:00-18:00", "讲座|07 09:00-10:00", "参观|07 14:00-15:00"],
    )
  })
})

describe("calendars", () => {
  test.each([
    ["Microsoft Teams Meeting; Barn", ["Barn"]],
    ["Barn; Microsoft Teams Meeting", ["Barn"]],
    ["https://zoom.example/j/1; Barn; Yard", ["Barn", "Yard"]],
    ["Zoom / Ash Room", ["Ash Room"]],
    ["Teams (Loft)", ["Loft"]],
    ["腾讯会议；第一会议室", ["第一会议室"]],
    ["Zoom; Meeting ID: 123 456; Passcode 12", []],
    ["Loft and Ash Room", ["Loft", "Ash Room"]],
  ])("the rooms of %s", (place, rooms) => expect(roomsIn(place, (name) => name === "Loft")).toEqual(rooms))

  test("an entry takes all its rooms, and one without a place takes the calendar's", async () => {
    const text = calendar(
      "X-WR-CALNAME:Loft bookings",
      `${NINE}\nSUMMARY:Soil\nLOCATION:Barn\\; Yard`,
      `${NINE}\nSUMMARY:Bees`,
    )
    expect(await read(text, ["Barn", "Yard", "Loft"])).toEqual([
      "Soil|06 09:00-10:00|Barn+Yard",
      "Bees|06 09:00-10:00|Loft",
    ])
  })

  test("a description may begin with the speakers", async () => {
    const text = calendar("VERSION:2.0", `${NINE}\nSUMMARY:Soil\nDESCRIPTION:Speakers: Ida Roth and Jan Kern\\nLoam`)
    expect(await read(text)).toEqual(["Soil|06 09:00-10:00|Ida Roth、Jan Kern"])
  })

  test("entries that are all marked as free are a programme", async () => {
    expect(await read(calendar("VERSION:2.0", `${NINE}\nSUMMARY:Soil\nTRANSP:TRANSPARENT`))).toEqual([
      "Soil|06 09:00-10:00",
    ])
  })

  test("an entry without an end gets the length that the user gives, and is never passed over with its room", async () => {
    const file = fileOf(calendar("VERSION:2.0", "DTSTART:20270506T110000Z\nSUMMARY:Dinner\nLOCATION:Barn"))
    const dinner = ["Dinner|2027-05-06 19:00-20:30|Barn|"]
    expect((await byCommand(file, "--minutes", "90")).meetings).toEqual(dinner)
    expect((await onPage(file)).open).toMatchObject([{ code: "without_end" }])
    expect((await onPage(file, { answers: { without_end: "minutes90" } })).meetings).toEqual(dinner)
    await expect(byCommand(file)).rejects.toMatchObject({ reason: { key: "faults.end_missing" } })
  })

  test("a calendar from which nothing is read is refused", async () => {
    const file = fileOf(calendar("VERSION:2.0", "DTSTART;VALUE=DATE:20270506\nSUMMARY:Birthday"))
    await expect(byCommand(file)).rejects.toMatchObject({ key: "nothing_read" })
  })

  test.each([
    ["Jan Kern", 2],
    ["Eva Roth", 2],
    ['"Roth, Ida"', 1],
    ["I. Roth", 1],
  ])("Ida Roth and %s under one address are %i", async (name, people) => {
    const by = (who: string) => `${NINE}\nSUMMARY:Soil\nORGANIZER;CN=${who}:mailto:office@example.org`
    expect((await byCommand(fileOf(calendar("VERSION:2.0", by("Ida Roth"), by(name))))).people).toHaveLength(people)
  })
})

test.each([
  "会议室,所在,座位,是否启用\n101,格致楼,40,是\n101,博学楼,80,是\n102,博学楼,80,否",
  "Room,Block,Seats,Closed\n101,格致楼,40,\n101,博学楼,80,no\n102,博学楼,80,yes",
])("rooms of one number in two buildings are two, and one that is out of use is left out", async (text) => {
  const { rooms } = await readRooms(fileOf(text), { answers: [], asides: noAsides(), locale: "en" })
  expect(rooms.map(({ id }) => id)).toEqual(["格致楼/101", "博学楼/101"])
})
