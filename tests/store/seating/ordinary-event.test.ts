import { expect, test } from "vitest"
import { importRoomsFile, importRosterFile, importScheduleFile } from "@/lib/cli/demo/import-files"
import { must } from "@/lib/cli/demo/must"
import { attendancePaperInput } from "@/lib/day/attendance/schema/inputs"
import { printAttendance } from "@/lib/day/attendance/store/papers"
import { db } from "@/lib/platform/db"
import { seatEverybody } from "@/lib/seating/store/seat-everybody"
import { documentInput } from "@/lib/session/documents/schema"
import { printCateringList } from "@/lib/session/documents/store/catering"
import { printDocument } from "@/lib/session/documents/store/print"
import { handbookInput } from "@/lib/workflows/handbook/schema"
import { printHandbook } from "@/lib/workflows/handbook/store/print"
import { loadOutdatedReports } from "@/lib/workflows/reprints/queries/outdated"
import { createSession } from "@/lib/workflows/start/store/session"
import { freshDatabase } from "@/tests/support/database"
import { NEW_YORK } from "@/tests/support/office-profile"
import { textOf } from "@/tests/support/pdf-text"
import { saveOfficeProfile } from "@/tests/support/save-office-profile"
import { makeUser } from "@/tests/support/users"

freshDatabase()

const DIET = "No sesame, at all (carries an injector)"
const NAMES = [
  "Seán O'Brien",
  "Łukasz Dvořák",
  "Pieter van der Berg",
  "Nguyễn Thị Hoa",
  "Ann Young",
  "Zoë Abbott",
  "Alexandra Featherstonehaugh-Montgomery",
  "Tom Reed",
  "Tom Reed",
  "Mia D’Souza",
  "Eve Łuczak",
  "Christopher Richardson",
]
const ROSTER = `姓名,单位,排名\n${NAMES.map((name, at) => `${name},Library ${at},${at < 6 ? at + 1 : ""}`).join("\n")}`
const ROOMS =
  "场馆,会场,容量,布局\nTown Hall,Auditorium,120,Theatre\nTown Hall,Garden Room,80,Banquet\nTown Hall,Study,40,Boardroom"
const SCHEDULE = `会议名称,类型,日期,开始,结束,会场,参加范围
Opening,Plenary,2027-03-02,9:00,11:00,Auditorium,全体代表
Interview,Other,2027-03-02,12:00,13:00,Study,Ann Young
Debate,Other,2027-03-02,14:00,15:00,Study,全体代表
Dinner,Meal,2027-03-02,18:00,20:00,Garden Room,全体代表`

test("an event in New York is seated in one step and printed in English on Letter paper", async () => {
  await saveOfficeProfile(NEW_YORK)
  const actor = await makeUser("organiser", "ORGANISER")
  const details = {
    title: "Library Forum",
    shortTitle: "",
    startsOn: "2027-03-02",
    endsOn: "2027-03-02",
    zone: NEW_YORK.zone,
  }
  const { eventId } = must("event", await createSession(actor, details))
  must("rooms", await importRoomsFile(actor, Buffer.from(ROOMS), "rooms.csv"))
  must("roster", await importRosterFile(actor, eventId, Buffer.from(ROSTER), "people.csv"))
  must("schedule", await importScheduleFile(actor, eventId, Buffer.from(SCHEDULE), "programme.csv"))
  await db().meeting.updateMany({ where: { scopeText: "全体代表" }, data: { scopeText: "Everyone" } })
  const leader = await db().person.findFirstOrThrow({ where: { name: "Eve Łuczak" } })
  await db().leaderRank.create({ data: { personId: leader.id, position: 1, title: "" } })
  await db().participation.updateMany({ where: { rank: 5 }, data: { diet: DIET } })

  expect(must("seats", await seatEverybody(actor, { eventId }))).toEqual({ meetings: 3 })
  expect(must("again", await seatEverybody(actor, { eventId }))).toEqual({ meetings: 0 })
  expect(await db().seatAssignment.count({ where: { seatId: { startsWith: "stage/" } } })).toBe(7)

  await db().seatAssignment.deleteMany({ where: { participation: { person: { name: "Mia D’Souza" } } } })
  const others = await db().seatAssignment.findMany()
  expect(must("newcomer", await seatEverybody(actor, { eventId }))).toEqual({ meetings: 3 })
  const filled = await db().seatAssignment.findMany()
  expect(filled).toHaveLength(others.length + 3)
  expect(filled).toEqual(expect.arrayContaining(others))

  const ids = Object.fromEntries((await db().meeting.findMany()).map(({ title, id }) => [title, id]))
  const when = { now: new Date("2027-03-01T15:00:00Z"), locale: "en" } as const
  const read = async (printed: ReturnType<typeof printDocument>): Promise<string> => {
    const { bytes, fileName } = must("paper", await printed)
    const pages = await textOf(bytes, 3)
    const text = pages.flatMap(({ boxes }) => boxes.map((box) => box.text)).join(" ")
    expect.soft(fileName + text).not.toMatch(/[\u3000-\u9fff\uff00-\uffef]|stroke|\bA[34]\b/)
    // Letter and Tabloid both have a side of 11 inches.
    expect
      .soft(
        pages.filter(({ width, height }) => ![width, height].map(Math.round).includes(792)),
        fileName,
      )
      .toEqual([])
    return text.replace(/\s+/g, " ")
  }
  const print = (kind: string, title = "Opening") =>
    read(printDocument(actor, eventId, documentInput.parse({ kind, meeting: ids[title], version: "draft" }), when))
  for (const kind of ["seat-chart", "name-cards", "sign-in", "schedule", "slips"]) await print(kind)
  await print("table-plan", "Dinner")
  expect.soft(await print("seat-chart", "Debate")).toMatch(/Alexandra Feather-? ?stonehaugh- ?Montgomery/)
  expect.soft(await print("index")).toMatch(/ A Zoë Abbott.* L Eve .* Y Ann Young/)
  await read(printHandbook(actor, handbookInput.parse({ eventId, form: "booklet" }), when))

  const catering = (title: string) => ({ eventId, meeting: ids[title] ?? "", version: "draft", format: "pdf" }) as const
  const list = await read(printCateringList(actor, catering("Dinner"), when))
  expect(list).toContain(`Ann Young ${DIET}`)
  expect(list).toContain("Total 12 1 0")
  expect(list).toContain(`${DIET} 1`)
  expect(JSON.stringify(await db().printRecord.findMany())).not.toContain("sesame")
  expect(await loadOutdatedReports(actor, eventId, when.now)).toEqual([])
  await db().participation.updateMany({ where: { rank: 1 }, data: { diet: "No nuts" } })
  expect(await loadOutdatedReports(actor, eventId, when.now)).toMatchObject([
    { kind: "catering", meeting: { title: "Dinner" } },
  ])
  expect(list).not.toContain("Abbott")
  const unseated = await read(printCateringList(actor, catering("Interview"), when))
  expect(unseated).toContain("Ann Young")
  expect(unseated).not.toContain("No seat")
  await read(printAttendance(actor, attendancePaperInput.parse({ eventId, paper: "badges" }), when))
  const viewer = await makeUser("viewer", "CHECKER", { eventId })
  expect(await printCateringList(viewer, catering("Dinner"), when)).toMatchObject({ refusal: { code: "needs_hidden" } })
})
