import type { MealWindow } from "@/lib/schedule/conflicts/rules/meals/meal-gap"
import type { Piece, Spot, Tie } from "./pieces"

export type ClashContext = {
  pieces: readonly Piece[]
  tie: (i: number, j: number) => Tie | null
  /** Set-up and clear-away of each room. */
  margins: readonly { before: number; after: number }[]
  /** Minutes between venues: `from * venues + to`. */
  way: Int32Array
  venues: number
  /** The meals of each day that people must find time for. */
  meals: readonly (readonly MealWindow[])[]
  /** Debates of one heading stay side by side, and nothing gets worse that is only a warning. */
  strict: boolean
}

/** True when neither of two meetings on one day leaves enough time for a meal to those who attend both. */
function noMeal({ meals }: ClashContext, a: Spot, aEnd: number, b: Spot, bEnd: number): boolean {
  if (a.day !== b.day) return false
  const [first, firstEnd, second, secondEnd] =
    a.from <= b.from ? [a.from, aEnd, b.from, bEnd] : [b.from, bEnd, a.from, aEnd]
  return (meals[a.day] ?? []).some(({ from, to, needed }) => {
    if (firstEnd <= from || second >= to) return false
    const gap = Math.max(
      first - from,
      Math.min(second, to) - Math.max(firstEnd, from),
      to - Math.max(firstEnd, secondEnd),
    )
    return gap < needed
  })
}

/** True when `a` ends too late for `b`, which must come after it. */
export const tooLate = (order: { minutes: number; days: number } | null, a: Spot, aEnd: number, b: Spot): boolean =>
  order !== null && (b.from < aEnd + order.minutes || (order.days > 0 && b.day < a.day + order.days))

/** True when an inner meeting begins before its outer one, or runs beyond its end (it may also come afterwards). */
const sticksOut = (inner: Spot, innerEnd: number, outer: Spot, outerEnd: number): boolean =>
  inner.from < outer.from || (inner.from < outerEnd && innerEnd > outerEnd)

/** True when two pieces cannot be at these places at the same time. */
export function clashes(context: ClashContext, i: number, a: Spot, j: number, b: Spot): boolean {
  const piece = context.pieces[i] as Piece
  const other = context.pieces[j] as Piece
  const aEnd = a.from + piece.length
  const bEnd = b.from + other.length
  const tie = context.tie(i, j)
  if (a.room >= 0 && a.room === b.room) {
    const { before, after } = context.margins[a.room] as ClashContext["margins"][number]
    const joined = tie?.covered && a.from <= bEnd && b.from <= aEnd
    if (!joined && a.from - before < bEnd + after && b.from - before < aEnd + after) return true
  }
  if (tie === null) return false
  if (tooLate(tie.before, a, aEnd, b) || tooLate(tie.after, b, bEnd, a)) return true
  if (tie.rivals && a.from < bEnd && b.from < aEnd && (a.from !== piece.now.from || b.from !== other.now.from))
    return true
  if (context.strict && tie.inStep && a.from !== b.from) return true
  if (!(context.strict ? tie.shared : tie.hard)) return false
  if (tie.inside === 1) return sticksOut(a, aEnd, b, bEnd)
  if (tie.inside === -1) return sticksOut(b, bEnd, a, aEnd)
  if (a.from < bEnd && b.from < aEnd) return true
  if (a.venue !== b.venue && a.venue >= 0 && b.venue >= 0) {
    const [gap, way] =
      a.from < b.from
        ? [b.from - aEnd, context.way[a.venue * context.venues + b.venue] as number]
        : [a.from - bEnd, context.way[b.venue * context.venues + a.venue] as number]
    if (gap < way) return true
  }
  return context.strict && piece.busy && other.busy && noMeal(context, a, aEnd, b, bEnd)
}
