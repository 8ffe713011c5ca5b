import type { Actor } from "@/lib/kernel/actor"
import { jsonText } from "@/lib/kernel/json/read"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { aside } from "@/lib/platform/aside"
import { canEditVenues } from "../queries/access"
import { isHallJson } from "../rules/exchange/hall-format"
import { readSketch } from "../rules/exchange/sketch"
import type { SketchRead } from "../schema"

/**
 * Reads a hall drawn in a spreadsheet, for the editor, or decodes a JSON file, whose encoding a browser cannot detect. Writes
 * nothing. Refusals: not_allowed, json_encoding, and those of readTables and readSketch.
 */
export async function readSketchFile(
  actor: Actor,
  bytes: Uint8Array,
  name: string,
): Promise<Outcome<SketchRead | { json: string }>> {
  if (!(await canEditVenues(actor))) return refuse({ code: "not_allowed" })
  if (isHallJson(name, bytes)) {
    const text = jsonText(bytes)
    return text.ok ? accept({ json: text.value }) : text
  }
  const tables = await aside("readTables", { name, bytes })
  if (!tables.ok) return tables
  return readSketch(tables.value, name.replace(/^.*[\\/]/, "").replace(/\.\w+$/, ""))
}
