import { aside } from "@/lib/platform/aside"
import { buildDocument } from "../rules/build"
import { chartSheet } from "../rules/chart/sheet"
import type { Paper } from "../rules/paper"
import { buildSpreadsheet } from "../rules/spreadsheet"
import type { DocumentInput } from "../schema"
import type { StaleCards } from "../schema/cards"

/** `content`: the data that the file is made of. */
export type Made = { bytes: Buffer; title: string; content: unknown }

/**
 * Creates the file of a document in the requested format; null when there is nothing to print. `codes`, `stale`, `only`: see
 * buildDocument. The document must exist in this format (hasFormat).
 */
export async function makeFile(
  paper: Paper,
  input: DocumentInput,
  codes: ReadonlyMap<string, string>,
  stale?: StaleCards,
  only?: ReadonlySet<string>,
): Promise<Made | null> {
  if (input.format === "xlsx" && input.kind === "seat-chart") {
    const chart = chartSheet(paper, input.meeting ?? "", input)
    return (
      chart && {
        bytes: await aside("writeWorkbook", [chart.sheet], { title: chart.title, author: paper.author }),
        title: chart.title,
        content: chart.sheet,
      }
    )
  }
  if (input.format === "xlsx") {
    const book = buildSpreadsheet(paper, input)
    return (
      book && {
        bytes: await aside("writeWorkbook", book.sheets, book.about),
        title: book.about.title,
        content: book.sheets,
      }
    )
  }
  const built = buildDocument(paper, input, codes, stale, only)
  if (!built) return null
  const { title } = built.data.head
  const { template, data, tags, pieces } = built
  if (input.format === "pdf" && pieces && pieces.length > 1)
    return { bytes: await aside("renderInPieces", template, pieces), title, content: data }
  if (input.format === "pdf") return { bytes: await aside("renderPdf", template, data, { tags }), title, content: data }
  if (input.format === "png") return { bytes: await aside("renderPng", template, data), title, content: data }
  return { bytes: Buffer.from(await aside("renderSvg", template, data)), title, content: data }
}
