import { clockText, DAY } from "@/lib/kernel/day-minutes"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { spansOf } from "@/lib/kernel/when/clock"
import type { Half } from "@/lib/kernel/when/tokens"
import type { WrittenSpan } from "@/lib/kernel/when/written"

/** The time that a label gives to its cells, in minutes after midnight. */
export type Slot = { from: number; to: number | null }

/** A time before the night's end that follows one of the evening belongs to the next day. */
export const EVENING_BEGINS = 18 * 60
export const NIGHT_ENDS = 6 * 60

/** What 上午 alone stands for. The note `grid_halves` says so. */
const HALVES: Readonly<Record<Half, Slot>> = {
  night: { from: 0, to: 360 },
  am: { from: 480, to: 720 },
  morning: { from: 480, to: 720 },
  noon: { from: 720, to: 840 },
  afternoon: { from: 840, to: 1080 },
  pm: { from: 840, to: 1080 },
  evening: { from: 1080, to: 1320 },
}

const halfOf = (text: string | undefined, read: WhenReader): Half | null =>
  text === undefined ? null : (read(text, "day")?.half ?? read(text, "clock")?.half ?? null)

/** The whole part of the day that a label names. */
export function halfSlot(text: string | undefined, read: WhenReader): Slot | null {
  const half = halfOf(text, read)
  return half === null ? null : HALVES[half]
}

/** Times that only begin are the lines of a grid as long as they are no further apart. */
const WIDEST_STEP = 120

/** How far the starts of most lines are apart; null when they are no regular grid. */
function stepOf(starts: readonly number[]): number | null {
  const steps = starts.slice(1).map((start, index) => start - (starts[index] ?? 0))
  const step = Math.min(...steps)
  const regular = steps.filter((other) => other === step).length * 2 >= steps.length
  return steps.length > 1 && regular && step > 0 && step <= WIDEST_STEP ? step : null
}

type TimeLabel = { clock: string; half?: string; day?: string }

const keyOf = ({ clock, half = "", day = "" }: TimeLabel): string => [day, half, clock].join("|")

/** `step`: how long a line lasts where only starts are written. */
export type Slots = { slotOf: (label: TimeLabel) => Slot | null; step: number | null }

/**
 * The times of all labels of a grid, in the order in which they stand: 2:30 below 11:00 is the afternoon. `half`: 上午 beside
 * the label. A label that cannot be read has none.
 */
export function slotsOf(labels: readonly TimeLabel[], read: WhenReader): Slots {
  const slots = new Map<string, Slot>()
  const spanIn = ({ clock }: TimeLabel): WrittenSpan | null => {
    const { spans = [], days = [] } = read(clock, "clock") ?? {}
    return spans.length === 1 && days.length === 0 && !spans[0]?.to?.day ? (spans[0] ?? null) : null
  }
  const wholeDay = labels.some((label) => (spanIn(label)?.from.hour ?? 0) > 12)
  const latest = new Map<string, number>()
  for (const label of labels) {
    const span = spanIn(label)
    if (!span || slots.has(keyOf(label))) continue
    const half = span.from.half ?? halfOf(label.half, read)
    const [found] = spansOf([{ ...span, from: { ...span.from, half } }], { half: null, wholeDay })
    if (!found || "problem" in found) continue
    const after = latest.get(label.day ?? "") ?? 0
    const isAfternoon = half === null && !wholeDay && found.from < after && found.from < 720
    const later = isAfternoon ? 720 : after >= EVENING_BEGINS && found.from < NIGHT_ENDS ? DAY : 0
    latest.set(label.day ?? "", found.from + later)
    slots.set(keyOf(label), { from: found.from + later, to: found.to === null ? null : found.to + later })
  }
  const open = [...slots].filter(([, { to }]) => to === null)
  const starts = [...new Set([...slots.values()].map(({ from }) => from))].sort((a, b) => a - b)
  const step = open.length > 0 ? stepOf(starts) : null
  if (step !== null) for (const [key, { from }] of open) slots.set(key, { from, to: from + step })
  return { slotOf: (label) => slots.get(keyOf(label)) ?? null, step }
}

const timeText = (minutes: number): string => (minutes > DAY ? `${clockText(minutes - DAY)}+1` : clockText(minutes))

/** 08:30-10:00, as the reader of times understands it in any file. */
export const slotText = ({ from, to }: Slot): string =>
  to === null ? timeText(from) : `${timeText(from)}-${timeText(to)}`
