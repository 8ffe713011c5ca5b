import { sortsByStrokes } from "@/lib/core/names/rules/sorts-by-strokes"
import { groupedBy } from "@/lib/kernel/grouped"
import { documentInput } from "../../schema"
import type { PrintedRecord } from "../../schema/printed"
import { isReportKind } from "../../schema/printed-reports"
import { variantWords } from "../file-name"
import type { Paper } from "../paper"

/** All prints of one document, newest first. */
export type PrintHistory = { key: string; latest: PrintedRecord; earlier: readonly PrintedRecord[] }

const choicesOf = ({ kind, contents }: PrintedRecord): Record<string, string> => ({
  ...(contents?.kind === "seats" && contents.section !== "" ? { section: contents.section } : {}),
  ...(isReportKind(kind) ? {} : contents?.choices),
})

/** Groups prints of the same document: kind, meeting and choices. `records`: newest first. */
export function printHistory(records: readonly PrintedRecord[]): PrintHistory[] {
  const groups = groupedBy(records, (record) =>
    JSON.stringify([record.kind, record.meetingId, Object.entries(choicesOf(record)).sort()]),
  )
  return [...groups].flatMap(([key, [latest, ...earlier]]) => (latest ? [{ key, latest, earlier }] : []))
}

/** What tells a print from others of its kind: "台上看 A4". "" when the choices are not known. */
export function printVariant(paper: Pick<Paper, "t">, print: PrintedRecord): string {
  const input = documentInput.safeParse({ kind: print.kind, ...choicesOf(print) })
  if (!input.success || !print.contents) return ""
  const order = print.kind === "index" && sortsByStrokes() ? [paper.t(`choice.order.${input.data.order}`)] : []
  return [...order, ...variantWords(paper, input.data)].join(" ")
}
