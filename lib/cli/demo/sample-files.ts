import { readFileSync } from "node:fs"
import path from "node:path"
import { dayAfter } from "@/lib/kernel/when/days"
import { productRoot } from "@/lib/platform/root"
import { readTables, type SpreadsheetFile, writeWorkbook } from "@/lib/platform/xlsx"
import { must } from "./must"

/** The first day of the session in the sample's schedule. */
export const SAMPLE_FIRST_DAY = "2027-01-12"

export const sample = (name: string, folder = "county-session"): Buffer =>
  readFileSync(path.join(productRoot(), "prisma/sample", folder, name))

/** Where a day of the sample falls when the session begins on `firstDay`. */
export const movedDay = (day: string, firstDay: string): string =>
  dayAfter(firstDay, (Date.parse(day) - Date.parse(SAMPLE_FIRST_DAY)) / 86_400_000)

/** A workbook of the sample, with every text passed through `change`. */
async function changedSample(name: string, change: (text: string) => string): Promise<SpreadsheetFile> {
  const sheets = must(name, await readTables({ name, bytes: sample(name) })).map((table) => {
    const [headers = [], ...rows] = table.rows.map((row) => row.map((cell) => change(String(cell ?? ""))))
    return { name: table.sheet, columns: headers.map((header) => ({ header })), rows }
  })
  return { name, bytes: await writeWorkbook(sheets) }
}

/** The sample's schedule for a session that begins on `firstDay`. */
export const sampleSchedule = async (firstDay: string): Promise<SpreadsheetFile> =>
  firstDay === SAMPLE_FIRST_DAY
    ? { name: "schedule.xlsx", bytes: sample("schedule.xlsx") }
    : changedSample("schedule.xlsx", (text) => text.replace(/^\d{4}-\d\d-\d\d$/, (day) => movedDay(day, firstDay)))

/** The sample's roster with numbers that cannot be real: no mobile number in China begins with 10. */
export const demoRoster = (): Promise<SpreadsheetFile> =>
  changedSample("roster.xlsx", (text) => text.replace(/^\p{Nd}{3}(?=\p{Nd}{8}$)/u, "100"))
