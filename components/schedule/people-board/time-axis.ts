import type { Interval } from "@/lib/kernel/interval"
import type { Zone } from "@/lib/kernel/zoned"
import { atClock } from "@/lib/schedule/conflicts/rules/clock-days"

/** The hours of one or several days side by side, in pixels. */
export type Axis = {
  days: readonly (Interval & { iso: string; label: string; left: number })[]
  width: number
  scale: number
  /** The parts of [from, to) within the hours shown. */
  pieces(from: number, to: number): { left: number; width: number }[]
}

const GAP = 6

/** `hours`: the minutes after local midnight shown for each day. `scale`: pixels per minute. */
export function axisOf(
  days: readonly { iso: string; label: string; from: number; to: number }[],
  hours: Interval,
  scale: number,
  zone: Zone,
): Axis {
  let next = 0
  const drawn = days.map((day) => {
    const from = atClock(day.from, hours.from, zone)
    const to = Math.min(day.to, atClock(day.from, hours.to, zone))
    const left = next
    next += (to - from) * scale + GAP
    return { iso: day.iso, label: day.label, from, to, left }
  })
  return {
    days: drawn,
    width: Math.max(0, next - GAP),
    scale,
    pieces: (from, to) =>
      drawn.flatMap((day) => {
        const a = Math.max(from, day.from)
        const b = Math.min(to, day.to)
        return a < b ? [{ left: day.left + (a - day.from) * scale, width: (b - a) * scale }] : []
      }),
  }
}
