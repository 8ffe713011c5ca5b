import type { MeetingPlace } from "@/lib/core/meetings/rules/steps"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { instantOf, timeOf, type Zone } from "@/lib/kernel/zoned"
import { atClock } from "@/lib/schedule/conflicts/rules/clock-days"
import { type BoardDay, snap } from "../board-geometry"

/** The part of a meeting that is dragged: the whole, its start or its end. */
export type Grip = "move" | "start" | "end"
type Timed = MeetingPlace & { from: number; to: number }

/** The minimum length is one step of the keyboard. */
export const SHORTEST = 5
/** The step of the arrow keys, and with Shift. */
const STEP = 5
const LONG_STEP = 15

export const isTimed = (spot: MeetingPlace): spot is Timed => spot.from !== null && spot.to !== null

/** Moves the dragged part by `minutes`, rounded to five minutes. The meeting stays at least five minutes long. */
export function slid(spot: Timed, grip: Grip, minutes: number): Timed {
  const { from, to } = spot
  if (grip === "move") {
    const start = snap(from + minutes)
    return { ...spot, from: start, to: start + to - from }
  }
  if (grip === "start") return { ...spot, from: Math.min(to - SHORTEST, snap(from + minutes)) }
  return { ...spot, to: Math.max(from + SHORTEST, snap(to + minutes)) }
}

/** Moves the dragged part to a minute: the start of the whole, which keeps its `length`, or one end. */
export function placeAt(spot: Timed, grip: Grip, minute: number, length: number): Timed {
  if (grip !== "move") return slid(spot, grip, minute - (grip === "end" ? spot.to : spot.from))
  const from = snap(minute)
  return { ...spot, from, to: from + length }
}

/** The same clock times on another day. If a clock change skips them, the same minutes after midnight. */
export function onDay(spot: Timed, day: BoardDay, old: BoardDay | undefined, zone: Zone): Timed {
  const start = instantOf(day.iso, timeOf(fromMinutes(spot.from), zone), zone)
  const from = start ? toMinutes(start) : day.from + spot.from - (old?.from ?? spot.from)
  return { ...spot, from, to: from + spot.to - spot.from }
}

/** New meetings are drawn in quarters of an hour. */
const QUARTER = 15

/** The period drawn between two minutes, in either direction: from the quarter that was pressed to the nearest other. */
export function sketched(pressed: number, minute: number): Interval {
  const start = Math.floor(pressed / QUARTER) * QUARTER
  const end = Math.round(minute / QUARTER) * QUARTER
  return { from: Math.min(start, end), to: Math.max(start + QUARTER, end) }
}

export type Key = { key: string; shift: boolean; ctrl: boolean; alt: boolean }
export type KeyContext = {
  /** Rooms from top to bottom. */
  roomIds: readonly string[]
  days: readonly BoardDay[]
  zone: Zone
  /** The default start of an unscheduled meeting. */
  dayFrom: number
  length: number
}

/**
 * Applies a key to a dragged meeting: arrows five minutes (Shift fifteen), up and down the room, with Ctrl the end and
 * with Ctrl+Alt the start; Page keys the previous and next day; Delete unschedules it. Null: no such key.
 */
export function keyed(spot: MeetingPlace, { key, shift, ctrl, alt }: Key, context: KeyContext): MeetingPlace | null {
  if (key === "Delete" || key === "Backspace") return { ...spot, from: null, to: null }
  const nine = atClock(context.dayFrom, 9 * 60, context.zone)
  const timed: Timed = isTimed(spot) ? spot : { ...spot, from: nine, to: nine + context.length }
  const step = shift ? LONG_STEP : STEP
  const grip: Grip = ctrl ? (alt ? "start" : "end") : "move"
  const at = context.roomIds.indexOf(spot.roomId ?? "")
  const dayAt = context.days.findIndex((day) => timed.from >= day.from && timed.from < day.to)
  switch (key) {
    case "ArrowLeft":
      return isTimed(spot) ? slid(timed, grip, -step) : timed
    case "ArrowRight":
      return isTimed(spot) ? slid(timed, grip, step) : timed
    case "ArrowUp":
      return {
        ...timed,
        roomId: context.roomIds[at < 0 ? context.roomIds.length - 1 : Math.max(0, at - 1)] ?? spot.roomId,
      }
    case "ArrowDown":
      return { ...timed, roomId: context.roomIds[Math.min(at + 1, context.roomIds.length - 1)] ?? spot.roomId }
    case "PageUp":
    case "PageDown": {
      const day = context.days[dayAt + (key === "PageUp" ? -1 : 1)]
      return day && dayAt >= 0 ? onDay(timed, day, context.days[dayAt], context.zone) : null
    }
    default:
      return null
  }
}
