import { paperSheet } from "@/lib/kernel/paper-size"
import type { DocumentInput } from "../schema"
import type { IndexColumn, IndexDocument, IndexEntry } from "../schema/lists"
import { POINTS_PER_MM } from "./fit"

type Groups = IndexDocument["groups"]
/** `slot`: the height of an entry and of a heading, the same on the whole sheet. `slots`: how many a column has. A name in
 * two lines takes two. */
export type IndexLayout = IndexDocument["layout"] & { columns: number; slots: number }

/** Height of the title, between the margins (templates/index.typ). */
const TITLE = 19
const PAPERS = {
  a4: { margins: { x: 24, y: 29 }, gutter: 6, slot: 8.4, size: 11 },
  a3: { margins: { x: 26, y: 31 }, gutter: 7, slot: 10.6, size: 14 },
} as const

const MOST_COLUMNS = 4
/** A name of four characters stands beside every seat, in full size. */
const NAME = 4.6
const LATIN_NAME = 9

/** As many columns as the text of the widest seat (in ems) allows. */
export function indexLayout(size: DocumentInput["size"], widestSeat: number, hasLatinNames = false): IndexLayout {
  const { margins, gutter, slot, size: points } = PAPERS[size === "a4" ? size : "a3"]
  const width = paperSheet(size).short - margins.x
  const height = paperSheet(size).long - margins.y
  const least = ((widestSeat + (hasLatinNames ? LATIN_NAME : NAME)) * points) / POINTS_PER_MM
  const columns = Math.max(1, Math.min(MOST_COLUMNS, Math.floor((width + gutter) / (least + gutter))))
  const slots = Math.floor((height - TITLE) / slot)
  const column = (width - (columns - 1) * gutter) / columns
  return { columns, width: column, gutter, slots, slot, size: points, small: points * 0.72 }
}

/**
 * Fills the columns of all pages from top to bottom. A heading is never the last line of a column, and is repeated with
 * `again` where its group goes on in the next one.
 */
export function indexPages(
  groups: Groups,
  { columns, slots }: IndexLayout,
  again: (title: string) => string,
): IndexColumn[][] {
  const all: ({ head: string } | IndexEntry)[][] = [[]]
  let used = 0
  const put = (line: { head: string } | IndexEntry): void => {
    all.at(-1)?.push(line)
    used += "head" in line ? 1 : line.lines.length
  }
  const begin = (): void => {
    all.push([])
    used = 0
  }
  for (const { title, entries } of groups) {
    if (used + 1 + (entries[0]?.lines.length ?? 0) > slots) begin()
    put({ head: title })
    for (const entry of entries) {
      if (used + entry.lines.length > slots) {
        begin()
        put({ head: again(title) })
      }
      put(entry)
    }
  }
  return Array.from({ length: Math.ceil(all.length / columns) }, (_, page) =>
    all.slice(page * columns, (page + 1) * columns),
  )
}
