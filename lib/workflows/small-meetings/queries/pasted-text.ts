import { withoutCalls } from "@/lib/core/meetings/rules/call-text"
import { readTables } from "@/lib/platform/xlsx"
import { readPastedNames } from "../rules/pasted-names"

/** Reads pasted names, also when they are cells of a spreadsheet. */
export async function readPastedText(
  text: string,
  units: readonly string[] = [],
): Promise<ReturnType<typeof readPastedNames>> {
  const tables = /[\t,;]/.test(text) ? await readTables({ name: "", bytes: Buffer.from(withoutCalls(text)) }) : null
  return readPastedNames(text, tables?.ok ? tables.value[0] : undefined, units)
}
