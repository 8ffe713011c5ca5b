import { attachDrag } from "@/components/ui/pointer/attach-drag"
import type { Point } from "@/components/ui/pointer/press"
import { scrollBox, scrollPage } from "@/components/ui/pointer/scroll"
import type { Drag } from "@/components/ui/pointer/track-press"
import { isSamePlace, placeOfMeeting } from "@/lib/core/meetings/rules/steps"
import { measureAxis } from "./axis"
import { dropUnder, freeTimeUnder, isInTray, meetingUnder, spotAt, type Taken, USUAL_MINUTES } from "./board-place"
import type { BoardContext, HandActs } from "./context"
import type { HandStore } from "./hand"
import { type Grip, sketched } from "./spots"

/** Holding a meeting over another day for this long (milliseconds) opens that day. */
const SPRING = 650
/** A meeting from the tray is held this many minutes after its start. */
const TRAY_GRAB = 8

/**
 * Drag and drop with the pointer (see components/ui/pointer). `root` contains the days, the board and the tray; the
 * board may switch to another day while dragging. Returns a function that removes the listeners.
 */
export function attachPointer(
  root: HTMLElement,
  hand: HandStore,
  ground: () => BoardContext,
  acts: () => HandActs,
): () => void {
  const take = (event: PointerEvent): Drag | null => {
    const free = ground().isEditable ? freeTimeUnder(root, event) : null
    if (free) return sketchOf(root, hand, free, acts)
    const element = meetingUnder(event.target)
    const meeting = element ? acts().pick(element.dataset.meeting ?? "") : null
    if (!element || !meeting || !(event.target instanceof Element)) return null
    hand.set(null)
    acts().ready(meeting)
    const grip = (event.target.closest<HTMLElement>("[data-grip]")?.dataset.grip ?? "move") as Grip
    const minute = isInTray(element) ? undefined : measureAxis(root)?.minuteAt({ x: event.clientX, y: event.clientY })
    const grab = minute === undefined || meeting.from === null ? TRAY_GRAB : minute - meeting.from
    return dragOf(root, hand, { meeting, grip, grab, isBand: "band" in element.dataset }, ground, acts)
  }
  const click = (event: MouseEvent): void => {
    const element = meetingUnder(event.target)
    if (element) acts().look(element.dataset.meeting ?? "", isInTray(element))
  }
  const twice = (event: MouseEvent): void => {
    const free = freeTimeUnder(root, event)
    if (!free) return
    const { from } = sketched(free.minute, free.minute)
    acts().make({ roomId: free.roomId, from, to: from + USUAL_MINUTES })
  }
  const letGo = attachDrag(root, take)
  root.addEventListener("click", click, true)
  root.addEventListener("dblclick", twice)
  return () => {
    letGo()
    root.removeEventListener("click", click, true)
    root.removeEventListener("dblclick", twice)
  }
}

/** Drags one meeting over days, board and tray. Holding it over another day opens that day. */
function dragOf(
  root: HTMLElement,
  hand: HandStore,
  taken: Taken,
  ground: () => BoardContext,
  acts: () => HandActs,
): Drag {
  const { meeting, grip } = taken
  let spring: { iso: string; timer: ReturnType<typeof setTimeout> } | null = null
  return {
    onLift: (at) => {
      hand.point(at)
      hand.set({ meeting, grip, by: "pointer", spot: placeOfMeeting(meeting) })
    },
    onMove: (at) => {
      hand.point(at)
      const inHand = hand.get()
      if (!inHand) return
      const over = grip === "move" ? dropUnder(root, at) : null
      const iso = over?.closest<HTMLElement>("[data-day]")?.dataset.day ?? ""
      if (spring?.iso !== iso) {
        clearTimeout(spring?.timer)
        spring = iso === "" ? null : { iso, timer: setTimeout(() => acts().visit(iso), SPRING) }
      }
      const spot = spotAt(root, { ...taken, at }, inHand.spot, ground())
      if (!isSamePlace(spot, inHand.spot)) hand.set({ ...inHand, spot })
    },
    onDrop: () => {
      const inHand = hand.get()
      hand.set(null)
      if (inHand) acts().putDown(inHand)
    },
    onCancel: () => hand.set(null),
    onEnd: () => clearTimeout(spring?.timer),
    scroll: (at) => scrollBoard(root, at),
  }
}

/** Draws a new meeting on free time. It stays in the room in which it began. */
function sketchOf(
  root: HTMLElement,
  hand: HandStore,
  { roomId, minute }: { roomId: string | null; minute: number },
  acts: () => HandActs,
): Drag {
  return {
    onMove: (at) => {
      const sketch = { roomId, ...sketched(minute, measureAxis(root)?.minuteAt(at) ?? minute) }
      const before = hand.getSketch()
      if (!before || !isSamePlace(before, sketch)) hand.setSketch(sketch)
    },
    onDrop: () => {
      const { from, to } = hand.getSketch() ?? sketched(minute, minute + USUAL_MINUTES)
      acts().make({ roomId, from, to })
    },
    onCancel: () => {},
    onEnd: () => hand.setSketch(null),
    scroll: (at) => scrollBoard(root, at),
  }
}

function scrollBoard(root: HTMLElement, at: Point): boolean {
  const board = root.querySelector("[data-board]")
  const names = Number(board?.querySelector<HTMLElement>("[data-sheet]")?.dataset.names ?? 0)
  const scrolled = board !== null && scrollBox(board, at, names)
  return scrollPage(at) || scrolled
}
