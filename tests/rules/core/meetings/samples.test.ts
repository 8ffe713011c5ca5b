import { readdirSync } from "node:fs"
import { expect, test } from "vitest"
import { tablesOf } from "@/lib/cli/files/tables"
import { conflictsOf } from "@/lib/schedule/conflicts/checks"
import { recogniseTables } from "@/lib/workflows/start/rules/recognise"
import { byCommand, onPage } from "@/tests/support/imports/schedule-readers"
import { expectConsole } from "@/tests/support/quiet"

const filesIn = (folder: string) =>
  readdirSync(`tests/fixtures/${folder}`).map((name) => `tests/fixtures/${folder}/${name}`)
const EXPORTS = filesIn("exports/schedules")
const SAMPLES = [...filesIn("schedules"), ...EXPORTS]

async function isSchedule(file: string): Promise<boolean> {
  if (/\.(?:ics|json)$/.test(file)) return file.endsWith(".ics") || SAMPLES.includes(file)
  const tables = await tablesOf(file, { answers: [], locale: "en" }).catch(() => [])
  return recogniseTables(tables, "2027-01-01").parts.some(({ kind }) => kind === "schedule")
}

test("the command and the page read every schedule among the fixtures alike", async () => {
  expectConsole(/^text-as-xls\.xls was read as GB18030/)
  const compared: string[] = []
  const others = [...filesIn("ledgers"), ...filesIn("releases/inputs")].filter((file) =>
    /\/(?:schedule|clashes|calendar)/.test(file),
  )
  for (const file of [...SAMPLES, ...filesIn("sheets"), ...others]) {
    if (!(await isSchedule(file))) continue
    const { people, meetings } = await byCommand(file).catch(() => ({ people: [], meetings: [] }))
    const page = await onPage(file, { people, answers: { hidden: "read", without_end: "skip" } })
    // The page asks whether 3/5 is in March, where the command leaves the row out.
    const isAsked = (line: string) =>
      page.open.some(({ key }) => key === "date_order") && /^\d\d?\/\d\d?\/\d{4}/.test(line) && !meetings.includes(line)
    expect
      .soft(
        page.meetings.filter((line) => !isAsked(line)),
        file,
      )
      .toEqual(meetings)
    if (meetings.length > 0) compared.push(file)
  }
  expect(SAMPLES.filter((file) => !compared.includes(file))).toEqual([])
  expect(compared.length).toBeGreaterThan(SAMPLES.length + 10)
})

test.each([
  ["venue.csv", 2, ["Oak Hall"]],
  ["room-ids.json", 2, ["Oak"]],
  ["two-speakers.csv", 4, ["Ines Dorran", "Marta Quill"]],
  ["post-and-name.csv", 2, ["郝守仁"]],
  ["one-slot.xlsx", 1, []],
  ["speaker.csv", 2, ["Marta Quill"]],
  ["lecturer.csv", 2, ["郝守仁"]],
  ["resource.csv", 2, ["Oak"]],
  ["export.csv", 2, ["Oak"]],
  ["no-heading.docx", 5, ["机关大院"]],
  ["programme.csv", 10, ["Pieter van der Berg", "Thames Room"]],
  ["programme.xlsx", 10, ["Pieter van der Berg", "Thames Room"]],
])("%s has %i meetings, and clashes of %j", async (name, count, subjects) => {
  const { plan } = await byCommand(`tests/fixtures/schedules/${name}`)
  const found = conflictsOf(plan).findings.flatMap((finding) => {
    if (finding.kind === "room_taken") return [finding.roomId]
    const twice = finding.kind === "person_twice" ? finding.people : []
    return plan.participants.filter(({ id }) => twice.includes(id)).map((person) => person.name)
  })
  expect([plan.meetings.length, found.sort()]).toEqual([count, subjects])
})

test("rows with a merged time and room are the items of one meeting", async () => {
  const { rows, writes } = await onPage("tests/fixtures/schedules/one-slot.xlsx")
  expect(rows.map(({ status }) => status)).toEqual(["create", "joined", "joined"])
  expect(writes.items[0].entry.agenda.map(({ title }) => title)).toEqual([
    "河道治理的经验",
    "土壤普查的方法",
    "林地保护的难点",
  ])
})

test.each(EXPORTS)("%s is read without a question", async (file) => {
  const office = { people: ["Marta Quill", "Owen Brackley", "Ines Dorran"], rooms: ["Oak", "Elm"] }
  const { open, meetings } = await onPage(file, office)
  const rooms = file.endsWith("indico.csv") ? ["", ""] : office.rooms
  const people = file.endsWith("google.csv") ? ["", ""] : ["Marta Quill,Owen Brackley", "Marta Quill"]
  expect(open).toEqual([])
  expect(meetings).toEqual([
    `Soil maps|2027-03-15 10:00-11:00|${rooms[0]}|${people[0]}`,
    `River data|2027-03-15 10:30-11:30|${rooms[1]}|${people[1]}`,
  ])
})
