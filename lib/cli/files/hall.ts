import { basename } from "node:path"
import { isHallJson } from "@/lib/core/venues/rules/exchange/hall-format"
import { readSketch } from "@/lib/core/venues/rules/exchange/sketch"
import { parseHall, validateHall } from "@/lib/core/venues/rules/hall-check"
import type { HallDescription, SketchRead } from "@/lib/core/venues/schema"
import { JSON_LIMITS } from "@/lib/kernel/json/measure"
import { InputError, reasonOf } from "../input-error"
import { bytesOf } from "./bytes"
import { sayJsonNote } from "./json"
import { type TableReading, tablesOf } from "./tables"

/** Problems that make a hall unusable. Others are reported, and the hall is used. */
const FATAL: readonly string[] = ["no_seats", "too_many_seats", "row_too_wide"]

export type HallFile = {
  hall: HallDescription
  /** Keys below messages `venues.problems` with their data: said, the rest is used. */
  problems: readonly { code: string; values: Record<string, string | number> }[]
  /** What a drawing holds besides seats; null for halls that were not drawn. */
  notes: SketchRead["notes"] | null
}

/**
 * Reads a hall from hall.json, a seating plan of pretix (.json), or a drawing in any table. Throws
 * InputError when it is unusable.
 */
export async function readHall(file: string, reading: TableReading): Promise<HallFile> {
  const { description: hall, notes } = await described(file, reading)
  const problems = validateHall(hall).map(({ code, ...values }) => ({ code, values }))
  const fatal = problems.find(({ code }) => FATAL.includes(code))
  if (fatal) {
    const reason = { namespace: "venues" as const, key: `problems.${fatal.code}`, values: fatal.values }
    throw new InputError("hall", { file }, reason)
  }
  return { hall, problems, notes }
}

async function described(
  file: string,
  reading: TableReading,
): Promise<{ description: HallDescription; notes: HallFile["notes"] }> {
  const bytes = bytesOf(file, JSON_LIMITS.mb)
  const drawn = !isHallJson(file, bytes)
  const read = drawn
    ? readSketch(await tablesOf(file, reading), basename(file).replace(/\.\w+$/, ""))
    : parseHall(bytes, (note) => sayJsonNote(file, note, reading.locale))
  if (read.ok) return "description" in read.value ? read.value : { description: read.value, notes: null }
  throw new InputError("hall", { file }, reasonOf(read.refusal))
}
