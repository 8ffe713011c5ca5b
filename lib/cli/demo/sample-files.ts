import { readFileSync } from "node:fs"
import path from "node:path"
import { dayAfter } from "@/lib/kernel/when/days"
import { productRoot } from "@/lib/platform/root"
import { readTables, type SpreadsheetFile, writeCsv } from "@/lib/platform/xlsx"
import { must } from "./must"

/** The first day of the session in the sample's schedule. */
export const SAMPLE_FIRST_DAY = "2027-01-12"

export const sample = (name: string, folder = "county-session"): Buffer =>
  readFileSync(path.join(productRoot(), "prisma/sample", folder, name))

/** Where a day of the sample falls when the session begins on `firstDay`. */
export const movedDay = (day: string, firstDay: string): string =>
  dayAfter(firstDay, (Date.parse(day) - Date.parse(SAMPLE_FIRST_DAY)) / 86_400_000)

/** The sample's schedule for a session that begins on `firstDay`. */
export async function sampleSchedule(firstDay: string): Promise<SpreadsheetFile> {
  const file = { name: "schedule.xlsx", bytes: sample("schedule.xlsx") }
  if (firstDay === SAMPLE_FIRST_DAY) return file
  const [table] = must("schedule", await readTables(file))
  const [headers = [], ...rows] = must("schedule", table).rows.map((row) =>
    row.map((cell) => String(cell ?? "").replace(/^\d{4}-\d\d-\d\d$/, (day) => movedDay(day, firstDay))),
  )
  return { name: "schedule.csv", bytes: writeCsv({ columns: headers.map((header) => ({ header })), rows }) }
}
