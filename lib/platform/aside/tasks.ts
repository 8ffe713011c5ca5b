import { accept } from "@/lib/kernel/outcome"
import { readInput } from "../input"
import { pngOf } from "../picture"
import { renderParts, renderPdf, renderSvg } from "../typst"
import { readTables, writeWorkbook } from "../xlsx"
import { writeLayout } from "../xlsx/layout"
import { postedTable } from "../xlsx/posted-table"

/** The workbook of a table that a browser sent as JSON. Refuses `bad_input`. */
async function writePostedTable(body: Uint8Array<ArrayBuffer>) {
  const read = readInput(postedTable, await new Response(body).json().catch(() => null))
  return read.ok ? accept(await writeWorkbook([read.value])) : read
}

/** Work that keeps a processor busy for long. Values go in and come out as copies: plain data and bytes only. */
export const TASKS = {
  renderPdf,
  renderParts,
  renderSvg,
  renderPng: (template: string, data: unknown) => pngOf(renderSvg(template, data)),
  readTables,
  writeLayout,
  writePostedTable,
  writeWorkbook,
} as const

export type Tasks = typeof TASKS
