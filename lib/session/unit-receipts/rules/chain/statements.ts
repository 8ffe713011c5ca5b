import { nameKey } from "@/lib/core/names/rules/normalise"
import { mayStandFor } from "@/lib/core/names/rules/unit-names"
import type { ChainNames } from "./entry"
import { plainLine, readEntry } from "./entry"
import { rewriteAsAttending, withoutUnlistedAbsentee } from "./given-names"
import type { ChainImportRow } from "./list"
import type { ChainNotice } from "./notice"
import { askReplacement } from "./questions"
import type { Replacement } from "./replacement"

/** `line`: the entry as it is read, unless it is a `replacement`. */
export type Statement = {
  readonly row: ChainImportRow
  readonly line: string
  readonly replacement: Replacement | null
}

/** A chain is pasted whole, so it still has the entry that named somebody who is replaced further down. That entry is skipped. */
export function readStatements(rows: readonly ChainImportRow[], known: ChainNames, notice: ChainNotice): Statement[] {
  const statements: Statement[] = []
  for (const row of rows) {
    const text = plainLine(row.values.entry ?? "")
    const replacement = askReplacement(row, known, notice)
    if (replacement === null) statements.push({ row, line: withoutUnlistedAbsentee(text, known), replacement })
    if (!replacement) continue
    const { absent, coming } = replacement
    const earlier = statements
      .filter((other) => !other.replacement && other.line.includes(absent.name))
      .flatMap((other) =>
        readEntry(other.line, { ...known, names: new Set([absent.name]) }).map((entry) => ({
          ...entry,
          row: other.row,
        })),
      )
      .filter(({ name, belongs }) => name === absent.name && mayShareUnit(belongs, absent.belongs))
    const implied = [
      ...[...earlier, ...(known.bearers?.get(nameKey(coming.name)) ?? [])].flatMap(({ belongs }) => belongs),
      ...(notice.directory ?? []).filter(({ name }) => name === absent.name).map(({ unit }) => unit),
    ]
    const line = rewriteAsAttending(absent.belongs.length > 0 ? absent : { ...absent, belongs: implied }, coming, known)
    statements.push({ row, line: line ?? text, replacement: line ? null : replacement })
    for (const other of line ? earlier : []) {
      other.row.note(null, "chain_replaced", "warning", { row: row.number })
      other.row.settle("skipped")
    }
  }
  return statements.filter(({ row }) => row.status !== "skipped")
}

const mayShareUnit = (some: readonly string[], others: readonly string[]): boolean =>
  some.length === 0 ||
  others.length === 0 ||
  some.some((word) => others.some((other) => mayStandFor(word, other) || mayStandFor(other, word)))
