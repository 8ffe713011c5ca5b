import type { HandMessage } from "@/lib/core/notices/schema/by-hand"
import { factId, type HeardRow, type TextKind } from "@/lib/core/notices/schema/heard"
import type { HandLine, SharedText } from "../schema"
import { OPENING } from "./shared"

/** The part of a line that a text tells. */
export type ToldPart = { readonly line: HandLine; readonly rows: readonly HeardRow[]; readonly isWhole: boolean }

/** What a text tells each of its `readers` as it stands now. Without `leftFor` it tells them all. */
export function toldByText(readers: readonly HandLine[], leftFor?: SharedText["leftFor"]): ToldPart[] {
  return readers.flatMap((line) => {
    const left = (leftFor?.(line) ?? []).map((own) => own.factId)
    const rows = left.includes(OPENING) ? [] : line.heard.filter((row) => !left.includes(factId(row)))
    return left.length === 0 || rows.length > 0 ? { line, rows, isWhole: left.length === 0 } : []
  })
}

/** What the copied texts of this kind told their `readers`, whatever has changed since. */
export function toldByCopy(readers: readonly HandLine[], kind: TextKind): ToldPart[] {
  return readers.flatMap((line) => {
    const rows = line.heard.filter(({ copiedFor }) => copiedFor.includes(kind))
    return rows.length > 0 ? { line, rows, isWhole: rows.length === line.heard.length } : []
  })
}

/** The messages of a line that have nothing left to say. They end in order, because a later notice counts for the earlier ones. */
export function finishedMessages({ line, rows, isWhole }: ToldPart): readonly HandMessage[] {
  if (isWhole) return line.messages
  const openRounds = line.heard.filter((row) => !rows.includes(row)).map(({ round }) => round)
  return line.messages.slice(
    0,
    Math.max(
      0,
      line.messages.findIndex(({ round }) => openRounds.includes(round)),
    ),
  )
}

export const rowsByPerson = (parts: readonly ToldPart[]): [string, readonly HeardRow[]][] =>
  parts.map(({ line, rows }) => [line.participationId, rows])
