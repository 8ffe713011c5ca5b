import { longestRising } from "@/lib/kernel/rising"
import type { Block, BlockKind } from "../schema/text"
import { editBetween } from "./merge"

export type ComparedPiece = { readonly how: "same" | "removed" | "added"; readonly text: string }
/** A paragraph of two versions. `wasKind` is there when it has become another kind. */
export type ComparedBlock = {
  readonly kind: BlockKind
  readonly wasKind?: BlockKind
  readonly pieces: readonly ComparedPiece[]
}

/** Whether a place in a text lies between two characters of one number. */
const isInNumber = (text: string, at: number): boolean =>
  [...text.matchAll(/\d+(?:\.\d+)?/g)].some(({ index, 0: digits }) => index < at && at < index + digits.length)

function piecesOfStretch(was: string, is: string): ComparedPiece[] {
  const edit = editBetween(was, is)
  let head = edit.from
  let tail = was.length - edit.to
  while (head > 0 && [was, is].some((text) => isInNumber(text, head))) head--
  while (tail > 0 && [was, is].some((text) => isInNumber(text, text.length - tail))) tail--
  return [
    { how: "same", text: was.slice(0, head) },
    { how: "removed", text: was.slice(head, was.length - tail) },
    { how: "added", text: is.slice(head, is.length - tail) },
    { how: "same", text: was.slice(was.length - tail) },
  ]
}

/** Walks two lists along the longest run of keys that both have in order, and hands over what stands between those. */
function alongCommon<Item, Piece>(
  older: readonly Item[],
  newer: readonly Item[],
  keyOf: (item: Item) => string,
  between: (was: readonly Item[], is: readonly Item[]) => Piece[],
  common: (was: Item, is: Item) => Piece,
): Piece[] {
  const places = new Map(older.map((was, from) => [keyOf(was), { was, from }]))
  const pairs = newer.flatMap((is, to) => {
    const place = places.get(keyOf(is))
    return place ? { ...place, is, to } : []
  })
  const rising = longestRising(pairs.map(({ from }) => from))
  const pieces: Piece[] = []
  let done = { from: 0, to: 0 }
  for (const { was, is, from, to } of pairs.filter((_, at) => rising.has(at))) {
    pieces.push(...between(older.slice(done.from, from), newer.slice(done.to, to)), common(was, is))
    done = { from: from + 1, to: to + 1 }
  }
  return [...pieces, ...between(older.slice(done.from), newer.slice(done.to))]
}

const clausesOf = (text: string): string[] => text.match(/(?:[^，。；！？,.;!?]|(?<=\d)\.(?=\d))+.?|./gu) ?? []

/** Clause by clause, so that two small edits do not mark all that lies between them. */
const piecesOf = (was: string, is: string): ComparedPiece[] =>
  alongCommon<string, ComparedPiece>(
    clausesOf(was),
    clausesOf(is),
    (clause) => clause,
    (gone, come) => piecesOfStretch(gone.join(""), come.join("")),
    (text) => ({ how: "same", text }),
  ).filter(({ text }) => text !== "")

/** Two versions of an item in one text, with what was removed and added. */
export const compared = (older: readonly Block[], newer: readonly Block[]): ComparedBlock[] =>
  alongCommon<Block, ComparedBlock>(
    older,
    newer,
    ({ id }) => id,
    (gone, come) => [
      ...gone.map(({ kind, text }) => ({ kind, pieces: piecesOf(text, "") })),
      ...come.map(({ kind, text }) => ({ kind, pieces: piecesOf("", text) })),
    ],
    (was, is) => ({
      kind: is.kind,
      wasKind: was.kind === is.kind ? undefined : was.kind,
      pieces: piecesOf(was.text, is.text),
    }),
  )

/** A line of two texts that differs. `was` is "" for a new one, and `is` for one that is gone. */
export type ChangedLine = { readonly was: string; readonly is: string; readonly pieces: readonly ComparedPiece[] }

/** The lines in which two texts differ. Those that stand between the same neighbours are taken for each other, in their order. */
export const changedLines = (older: readonly string[], newer: readonly string[]): ChangedLine[] =>
  alongCommon<string, [string, string]>(
    older,
    newer,
    (line) => line,
    (gone, come) =>
      Array.from({ length: Math.max(gone.length, come.length) }, (_, at) => [gone[at] ?? "", come[at] ?? ""]),
    (was, is) => [was, is],
  ).flatMap(([was, is]) => (was === is ? [] : { was, is, pieces: piecesOf(was, is) }))
