import type { Point } from "@/components/ui/pointer/press"
import type { Interval } from "@/lib/kernel/interval"
import { NO_ROOM } from "../board-geometry"

/** A rectangle in pixels from the top left corner of the sheet. */
export type Box = { left: number; top: number; width: number; height: number }

/** How the day on screen maps time to pixels. It is all that dragging knows of the calendar and the timeline. */
export type Axis = {
  /** Time runs down, as in the calendar. */
  isVertical: boolean
  /** The minute at a point of the window. */
  minuteAt: (at: Point) => number
  /** Where a period lies in a room, or across all rooms. Null if the room is not shown. */
  boxOf: (period: Interval, roomId: string | null | typeof ALL_ROOMS) => Box | null
}

export const ALL_ROOMS = Symbol("all rooms")

/** The value at `x` of the line through the points (`xs`, `ys`), which ends at the first and the last of them. */
export function interpolate(xs: readonly number[], ys: readonly number[], x: number): number {
  const next = xs.findIndex((value) => value > x)
  if (next <= 0) return ys[next === 0 ? 0 : ys.length - 1] ?? 0
  const [x0 = 0, x1 = 1] = xs.slice(next - 1, next + 1)
  const [y0 = 0, y1 = 0] = ys.slice(next - 1, next + 1)
  return y0 + ((x - x0) / (x1 - x0)) * (y1 - y0)
}

const roomIn = (parent: HTMLElement, roomId: string | null): HTMLElement | null =>
  parent.querySelector<HTMLElement>(`[data-room="${roomId ?? NO_ROOM}"]`)

function calendarAxis(sheet: HTMLElement, grid: HTMLElement): Axis {
  const ticks = (grid.dataset.ticks ?? "").split(" ").map(Number)
  const tops = [0]
  for (const height of getComputedStyle(grid).gridTemplateRows.split(" "))
    tops.push((tops[tops.length - 1] ?? 0) + Number.parseFloat(height))
  const gutter = Number(sheet.dataset.names)
  return {
    isVertical: true,
    minuteAt: ({ y }) => interpolate(tops, ticks, y - grid.getBoundingClientRect().top),
    boxOf: ({ from, to }, roomId) => {
      const column =
        roomId === ALL_ROOMS ? { offsetLeft: gutter, offsetWidth: grid.offsetWidth - gutter } : roomIn(grid, roomId)
      if (!column) return null
      const top = interpolate(ticks, tops, from)
      const height = interpolate(ticks, tops, to) - top
      return { left: column.offsetLeft + 3, width: column.offsetWidth - 6, top: grid.offsetTop + top, height }
    },
  }
}

function timelineAxis(sheet: HTMLElement): Axis {
  const [first = 0, scale = 1, names = 0, lane = 0] = ["from", "scale", "names", "lane"].map((name) =>
    Number(sheet.dataset[name]),
  )
  return {
    isVertical: false,
    minuteAt: ({ x }) => first + (x - sheet.getBoundingClientRect().left - names) / scale,
    boxOf: ({ from, to }, roomId) => {
      const row = roomId === ALL_ROOMS ? null : roomIn(sheet, roomId)
      const left = names + (from - first) * scale
      return row && { left, width: (to - from) * scale - 1, top: row.offsetTop + 4, height: lane - 8 }
    },
  }
}

/** Measures the day that is shown in `root`. Null if there is none. */
export function measureAxis(root: Element): Axis | null {
  const sheet = root.closest<HTMLElement>("[data-sheet]") ?? root.querySelector<HTMLElement>("[data-sheet]")
  const grid = sheet?.querySelector<HTMLElement>("[data-ticks]")
  return sheet && (grid ? calendarAxis(sheet, grid) : timelineAxis(sheet))
}

/** The rooms that are shown in `root`, in their order on screen. */
export const shownRoomIds = (root: Element): string[] =>
  Array.from(root.querySelectorAll("[data-hours]"), (hours) => roomOf(hours)).filter((id) => typeof id === "string")

/** The room of the row or column that contains an element; null = that without a room; undefined = not in one. */
export function roomOf(element: Element | null): string | null | undefined {
  const key = element?.closest<HTMLElement>("[data-room]")?.dataset.room
  return key === NO_ROOM ? null : key
}
