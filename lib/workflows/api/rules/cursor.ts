import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { isStorable } from "@/lib/kernel/storable"
import type { Paging } from "../schema/common"

/** Where a list goes on: after this key. `asOf` is that of its first page, in milliseconds. */
type Cursor = { readonly after: string; readonly asOf: number }

export const cursorText = ({ after, asOf }: Cursor): string => Buffer.from(`${asOf} ${after}`).toString("base64url")

/** Null for the first page. Refuses bad_input for a text that is no cursor. */
export function readCursor(text: string | undefined): Outcome<Cursor | null> {
  if (text === undefined) return accept(null)
  const [, asOf, after] = /^(\d{1,13}) (.+)$/.exec(Buffer.from(text, "base64url").toString()) ?? []
  if (after === undefined || !isStorable(after)) return refuse({ code: "bad_input", fields: ["cursor"] })
  return accept({ after, asOf: Number(asOf) })
}

/** One page of rows that are all at hand, in the order of their keys. */
export function pageOfRows<Row>(
  rows: readonly Row[],
  keyOf: (row: Row) => string,
  { limit, cursor }: Paging,
): Outcome<{ data: Row[]; nextCursor: string | null }> {
  const from = readCursor(cursor)
  if (!from.ok) return from
  const after = from.value?.after ?? ""
  const rest = rows.filter((row) => keyOf(row) > after).sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))
  const last = rest.length > limit ? rest[limit - 1] : undefined
  return accept({ data: rest.slice(0, limit), nextCursor: last ? cursorText({ after: keyOf(last), asOf: 0 }) : null })
}
