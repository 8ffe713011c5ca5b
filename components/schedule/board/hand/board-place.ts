import type { Point } from "@/components/ui/pointer/press"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { type MeetingPlace, placeOfMeeting } from "@/lib/core/meetings/rules/steps"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { snap } from "../board-geometry"
import { measureAxis, roomOf } from "./axis"
import type { BoardContext } from "./context"
import { type Grip, isTimed, onDay, SHORTEST, slid } from "./spots"

/** The default length of a meeting. */
export const USUAL_MINUTES = 60

export const lengthOf = ({ from, to, minutes }: MeetingPlan): number =>
  from !== null && to !== null ? to - from : (minutes ?? USUAL_MINUTES)

/** The meeting of the day board or the tray that contains an element. Other views handle their own meetings. */
export function meetingUnder(target: EventTarget | null): HTMLElement | null {
  const element = target instanceof Element ? target.closest<HTMLElement>("[data-meeting]") : null
  return element?.closest("[data-board], [data-tray]") ? element : null
}

export const isInTray = (element: Element): boolean => element.closest("[data-tray]") !== null

/** The room and the minute of the free time under the pointer; null elsewhere. */
export function freeTimeUnder(root: HTMLElement, event: MouseEvent): { roomId: string | null; minute: number } | null {
  const element = event.target instanceof Element ? event.target : null
  const roomId = roomOf(element)
  if (!element?.closest("[data-hours]") || meetingUnder(element) || roomId === undefined) return null
  const axis = measureAxis(root)
  return axis && { roomId, minute: axis.minuteAt({ x: event.clientX, y: event.clientY }) }
}

/** Up to this distance outside the board (pixels) the pointer counts as being at its edge, where the board scrolls. */
const BEYOND = 90

/** The drop target at this point, even under a toast. Comparing rectangles is much quicker than asking the browser. */
export function dropUnder(root: HTMLElement, { x, y }: Point): Element | null {
  const find = (parent: Element, selector: string): Element | undefined =>
    Array.from(parent.querySelectorAll(selector)).find((element) => {
      const { left, right, top, bottom } = element.getBoundingClientRect()
      return x >= left && x < right && y >= top && y < bottom
    })
  const area = find(root, "[data-day], [data-tray], [data-board]")
  if (!area?.matches("[data-board]")) return area ?? null
  const room = find(area, "[data-room]")
  return room ? (find(room, "[data-room-name]") ?? room) : null
}

/**
 * The area under the pointer. Just outside the board this is the board's edge, unless the day tabs or the tray are
 * there. Null: not a drop target.
 */
function groundUnder(root: HTMLElement, { x, y }: Point): { over: Element; at: Point } | null {
  const over = dropUnder(root, { x, y })
  if (over) return { over, at: { x, y } }
  const box = root.querySelector<HTMLElement>("[data-board]")?.getBoundingClientRect()
  if (!box || x < box.left - BEYOND || x > box.right + BEYOND || y < box.top - BEYOND || y > box.bottom + BEYOND)
    return null
  const inside = (value: number, from: number, to: number): number => Math.max(from + 2, Math.min(to - 18, value))
  const hours = root.querySelector<HTMLElement>("[data-board=calendar] [data-sheet]")?.dataset.names ?? 0
  const at = { x: inside(x, box.left + Number(hours), box.right), y: inside(y, box.top + 34, box.bottom) }
  const edge = dropUnder(root, at)
  return edge ? { over: edge, at } : null
}

/** `grab`: minutes from the start of the meeting to the point where it was grabbed. `isBand`: it lies across all rooms. */
export type Taken = { meeting: MeetingPlan; grip: Grip; grab: number; isBand: boolean }

/**
 * The new place of a dragged meeting: another time and room on the board; the same clock times on another day; another
 * room at the same time over a room's name; unscheduled over the tray; its old place elsewhere.
 */
export function spotAt(
  root: HTMLElement,
  press: Taken & { at: Point },
  now: MeetingPlace,
  context: BoardContext,
): MeetingPlace {
  const { meeting, grip } = press
  const axis = measureAxis(root)
  if (grip !== "move") {
    const minute = axis?.minuteAt(press.at)
    if (minute === undefined || meeting.from === null || meeting.to === null) return now
    const spot = { roomId: meeting.roomId, from: meeting.from, to: meeting.to }
    return slid(spot, grip, minute - (grip === "start" ? meeting.from : meeting.to))
  }
  const under = groundUnder(root, press.at)
  if (!under) return placeOfMeeting(meeting)
  const { over, at } = under
  if (isInTray(over)) return { roomId: meeting.roomId, from: null, to: null }
  const length = Math.max(SHORTEST, lengthOf(meeting))
  const timed = isTimed(now) ? now : isTimed(meeting) ? { ...now, from: meeting.from, to: meeting.to } : null
  const dayName = over.closest<HTMLElement>("[data-day]")?.dataset.day
  if (dayName !== undefined) {
    const day = context.days.find((candidate) => candidate.iso === dayName)
    // The way to a day leads over other rooms and times, which are not meant.
    const own = placeOfMeeting(meeting)
    const start = (isTimed(own) ? own : timed) ?? {
      ...now,
      from: context.today.from + 9 * 60,
      to: context.today.from + 9 * 60 + length,
    }
    const old = context.days.find((candidate) => start.from >= candidate.from && start.from < candidate.to)
    return day ? onDay(start, day, old, context.zone) : now
  }
  const hovered = roomOf(over)
  if (hovered === undefined || !axis) return now
  if (over.closest("[data-room-name]") && timed) return { ...timed, roomId: hovered }
  // Over any room that its card covers, a meeting keeps its main room.
  const roomId = press.isBand || roomIdsOf(meeting).includes(hovered ?? "") ? meeting.roomId : hovered
  const from = snap(axis.minuteAt(at) - press.grab)
  return { roomId, from, to: from + length }
}
