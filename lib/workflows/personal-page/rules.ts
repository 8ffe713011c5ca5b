import type { PersonLine } from "@/lib/core/contracts/person-lines"

export type NounLine = PersonLine & { readonly noun: string }

type Placed = Pick<PersonLine, "at" | "section" | "urgency">

const RANKS = { now: 0, late: 1, planned: 2 } as const

/** Whatever cannot wait is something to do, unless it can stand as what comes next. */
export const isToDo = ({ section, urgency }: Placed): boolean =>
  section === "toDo" || (urgency === "now" && section !== "next")

/** What the person has to do: what cannot wait, then what is late, then the rest by time. */
export function toDoOf<Line extends Placed>(lines: readonly Line[]): Line[] {
  const timeOf = ({ at }: Line): number => at ?? Number.MAX_SAFE_INTEGER
  return lines.filter(isToDo).sort((a, b) => RANKS[a.urgency] - RANKS[b.urgency] || timeOf(a) - timeOf(b))
}

/** A meeting, a meal or a trip that is not over. `at`: its beginning, in minutes since the epoch. */
export type Timed = {
  readonly at: number
  /** It begins today, or has begun before. */
  readonly isToday: boolean
  /** Its claim to be what comes next. `pressing`: a car is about to leave. `excused`: the person need not come. `none`: a meal. */
  readonly claim: "pressing" | "usual" | "excused" | "none"
}

/** What comes next, and the rest of today by time. */
export function arrangeDay<Item extends Timed>(items: readonly Item[]): { next: Item | undefined; rest: Item[] } {
  const sorted = items.toSorted((a, b) => a.at - b.at)
  const first = (wanted: Timed["claim"]): Item | undefined => sorted.find(({ claim }) => claim === wanted)
  const next = first("pressing") ?? first("usual") ?? first("excused")
  return { next, rest: sorted.filter((item) => item !== next && item.isToday) }
}

/** The meeting that would come first if the person were not excused from it. What is pressing still goes before it. */
export function findLeadingAbsence<Item extends Timed>(items: readonly Item[]): Item | undefined {
  const { next } = arrangeDay(items)
  const excused = arrangeDay(items.filter(({ claim }) => claim === "excused")).next
  if (!next || !excused || next.claim === "pressing") return undefined
  return next === excused || excused.at < next.at ? excused : undefined
}
