import type { KeptColumns } from "../schema/kept"
import type { Change } from "../schema/preview"

/** The columns of two rows of one record. Different texts under one heading stand one below the other. */
export function joinKept(first: KeptColumns, second: KeptColumns): KeptColumns {
  if (first.length + second.length < 2) return [...first, ...second]
  const texts = new Map<string, string[]>()
  for (const { heading, text } of [...first, ...second]) {
    const earlier = texts.get(heading) ?? []
    if (!`\n${earlier.join("\n")}\n`.includes(`\n${text}\n`)) texts.set(heading, [...earlier, text])
  }
  return [...texts].map(([heading, lines]) => ({ heading, text: lines.join("\n") }))
}

/**
 * What a record keeps after a newer file. A blank cell or a missing column clears nothing. `unkept`: the headings of the file's columns
 * that now fill a field or are left out. Their former copies go.
 */
export function updateKept(
  stored: KeptColumns,
  newer: KeptColumns,
  unkept: readonly string[] = [],
): { kept: KeptColumns; changes: Change[] } {
  const before = new Map(stored.map(({ heading, text }) => [heading, text]))
  const after = new Map([...before].filter(([heading]) => !unkept.includes(heading)))
  for (const { heading, text } of newer) after.set(heading, text)
  const changes = [...new Set([...after.keys(), ...before.keys()])]
    .map((label) => ({ label, from: before.get(label) ?? "", to: after.get(label) ?? "" }))
    .filter(({ from, to }) => from !== to)
  return { kept: changes.length === 0 ? stored : [...after].map(([heading, text]) => ({ heading, text })), changes }
}

/** The further columns of an export of these records, in the order in which they first appear. */
export function keptForExport<Row extends { readonly keptColumns: KeptColumns }>(
  records: readonly Row[],
): { header: string; cell: (record: Row) => string }[] {
  const headings = new Set(records.flatMap(({ keptColumns }) => keptColumns.map(({ heading }) => heading)))
  return [...headings].map((header) => ({
    header,
    cell: ({ keptColumns }) => keptColumns.find(({ heading }) => heading === header)?.text ?? "",
  }))
}

/** Each kept column as its heading and its text, for a line that has no columns. */
export const keptTexts = (kept: KeptColumns): string[] => kept.map(({ heading, text }) => `${heading} ${text}`)
