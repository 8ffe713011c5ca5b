import { groupedBy } from "@/lib/kernel/grouped"
import type { Interval } from "@/lib/kernel/interval"
import type { CalendarEntry } from "./schema"

/** `parallel`: how many meetings the line stands for. */
export type CalendarLine = CalendarEntry & { readonly parallel: number }

/** One line for each entry, and one for all meetings that begin together under a heading. Keeps the order. */
export const foldParallel = (entries: readonly CalendarEntry[]): CalendarLine[] =>
  [...groupedBy(entries, ({ id, heading, from }) => (heading ? `${heading.id} ${from}` : id)).values()].flatMap(
    ([first, ...others]) => {
      if (!first) return []
      if (others.length === 0) return { ...first, parallel: 1 }
      const to = Math.max(first.to, ...others.map((other) => other.to))
      return { ...first, to, title: first.heading?.title ?? first.title, room: "", parallel: others.length + 1 }
    },
  )

/** Blocks in rows in which none covers another. */
export function inLanes<Block extends Interval>(blocks: readonly Block[]): Block[][] {
  const lanes: Block[][] = []
  for (const block of [...blocks].sort((a, b) => a.from - b.from)) {
    const free = lanes.find((lane) => lane.every(({ to }) => to <= block.from))
    if (free) free.push(block)
    else lanes.push([block])
  }
  return lanes
}
