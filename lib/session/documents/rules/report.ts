import { fingerprint } from "@/lib/kernel/fingerprint"
import type { ReportPaper, ReportTable } from "../schema/report"

/** A table from its columns, each a heading with its width. A column that is filled in on paper says so. */
export const reportTable = (
  title: string,
  columns: readonly (readonly [header: string, width: number, filled?: "byHand"])[],
  rows: ReportTable["rows"],
  { handwritten = false } = {},
): ReportTable => ({
  kind: "table",
  title,
  columns: columns.map(([header, width, filled]) => ({ header, width, ...(filled && { byHand: true }) })),
  rows,
  handwritten,
})

/** Points that a signature needs. */
export const SIGNATURE_ROW = 30
const RULED_ROW = 22

/** The tables of a report as sheets of a workbook. */
export function reportSheets({ title, subtitle, blocks, headsSheets }: ReportPaper) {
  const paragraphs = blocks.flatMap((block) => (block.kind === "text" ? block.text : []))
  const heading = { title, lines: [subtitle, ...paragraphs].filter(Boolean) }
  return blocks.flatMap((block) =>
    block.kind === "table"
      ? {
          name: block.title || title,
          columns: block.columns.map(({ header, width }) => ({ header, width: width * 2 })),
          rows: block.rows,
          ...(headsSheets && { heading, rowHeight: block.handwritten ? SIGNATURE_ROW : RULED_ROW }),
        }
      : [],
  )
}

/** What a report says, as `madePapers` records it. `mark`: what stands across its pages. */
export const fingerprintReport = ({ subtitle, blocks }: Pick<ReportPaper, "subtitle" | "blocks">, mark = ""): string =>
  fingerprint(JSON.stringify([mark, subtitle, blocks]))
