import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { aside } from "@/lib/platform/aside"
import type { ReadRefusal } from "@/lib/platform/xlsx"
import { canEditVenues } from "../queries/access"
import { readSketch, type SketchRefusal } from "../rules/exchange/sketch"
import type { SketchRead } from "../schema"
import type { VenuesRefusal } from "./open"

/**
 * Reads a hall drawn in a spreadsheet, for the editor. Writes nothing. Refusals: not_allowed, and those of readTables
 * and readSketch.
 */
export async function readSketchFile(
  actor: Actor,
  bytes: Uint8Array,
  name: string,
): Promise<Outcome<SketchRead, VenuesRefusal | ReadRefusal | SketchRefusal>> {
  if (!(await canEditVenues(actor))) return refuse({ code: "not_allowed" })
  const tables = await aside("readTables", { name, bytes })
  if (!tables.ok) return tables
  return readSketch(tables.value, name.replace(/^.*[\\/]/, "").replace(/\.\w+$/, ""))
}
