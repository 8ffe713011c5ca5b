import { isSamePlace, placeOfMeeting } from "@/lib/core/meetings/rules/steps"
import { measureAxis, shownRoomIds } from "./axis"
import { lengthOf, meetingUnder } from "./board-place"
import type { BoardContext, HandActs } from "./context"
import type { HandStore } from "./hand"
import { neighbour } from "./neighbour"
import { keyed } from "./spots"

const ARROWS = ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown"]
/** For each arrow in the calendar, the arrow that does the same in the timeline. */
const TURNED: Readonly<Record<string, string>> = {
  ArrowUp: "ArrowLeft",
  ArrowDown: "ArrowRight",
  ArrowLeft: "ArrowUp",
  ArrowRight: "ArrowDown",
}

/** True when the focus is in a field or dialog, which handles its own keys. */
const elsewhere = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest("input, textarea, select, [role=dialog], [contenteditable=true]") !== null

/**
 * Keyboard control of the board: arrows move between meetings, Enter picks one up, arrows move it (5 minutes, Shift 15;
 * Ctrl the end, Ctrl+Alt the beginning; across the time the room; Page keys the day), Enter drops it, Escape cancels,
 * Delete unschedules it; M asks for a place. Ctrl+Z and Ctrl+Y undo and redo. Returns a function that removes the
 * listeners.
 */
export function attachKeys(
  root: HTMLElement,
  hand: HandStore,
  ground: () => BoardContext,
  acts: () => HandActs,
): () => void {
  const putDown = (): void => {
    const inHand = hand.get()
    hand.set(null)
    if (inHand && !isSamePlace(inHand.spot, inHand.meeting)) acts().putDown(inHand)
    else if (inHand) acts().say("back", inHand.meeting.title)
  }
  const back = (): void => {
    const inHand = hand.get()
    hand.set(null)
    if (inHand) acts().say("back", inHand.meeting.title)
  }
  const carried = (event: KeyboardEvent): boolean => {
    const inHand = hand.get()
    if (inHand?.by !== "keys") return false
    if (event.key === "Enter") putDown()
    else if (event.key === "Escape") back()
    else {
      const { days, zone, today } = ground()
      const axis = measureAxis(root)
      const roomIds = axis ? shownRoomIds(root) : ground().roomIds
      const key = (axis?.isVertical && TURNED[event.key]) || event.key
      const { shiftKey: shift, ctrlKey, metaKey, altKey: alt } = event
      const length = lengthOf(inHand.meeting)
      const spot = keyed(
        inHand.spot,
        { key, shift, ctrl: ctrlKey || metaKey, alt },
        { roomIds, days, zone, dayFrom: today.from, length },
      )
      if (!spot) return false
      if (!isSamePlace(spot, inHand.spot)) hand.set({ ...inHand, spot })
      if (key === "PageUp" || key === "PageDown") {
        const day = days.find(
          (candidate) => spot.from !== null && spot.from >= candidate.from && spot.from < candidate.to,
        )
        if (day) acts().visit(day.iso)
      }
    }
    return true
  }
  const onMeeting = (event: KeyboardEvent, element: HTMLElement): boolean => {
    if (event.ctrlKey || event.metaKey) return false
    const id = element.dataset.meeting ?? ""
    if (ARROWS.includes(event.key)) {
      const next = neighbour(root, element, event.key)
      next?.focus()
      next?.scrollIntoView({ block: "nearest", inline: "nearest" })
      return next !== null
    }
    const meeting = acts().pick(id)
    if (!meeting) return false
    if (event.key === "Enter") {
      hand.set({ meeting, grip: "move", by: "keys", spot: placeOfMeeting(meeting) })
      acts().say("lifted", meeting.title)
    } else if (event.key === "m" || event.key === "M") acts().ask(id)
    else if (event.key === "Delete" && meeting.from !== null)
      acts().putDown({ meeting, grip: "move", by: "keys", spot: { ...placeOfMeeting(meeting), from: null, to: null } })
    else return false
    return true
  }
  const press = (event: KeyboardEvent): void => {
    if (elsewhere(event.target)) return
    const letter = event.key.toLowerCase()
    const steps = (event.ctrlKey || event.metaKey) && !event.altKey && (letter === "z" || letter === "y")
    const target = meetingUnder(event.target)
    let done = true
    if (steps && event.repeat) done = true
    else if (steps && hand.get() === null) letter === "y" || event.shiftKey ? acts().redo() : acts().undo()
    else if (!carried(event)) done = target !== null && root.contains(target) && onMeeting(event, target)
    if (done) event.preventDefault()
  }
  // Cancels when the focus leaves the board.
  const leave = (event: FocusEvent): void => {
    if (hand.get()?.by === "keys" && event.relatedTarget instanceof Node && !root.contains(event.relatedTarget)) back()
  }
  document.addEventListener("keydown", press)
  root.addEventListener("focusout", leave)
  return () => {
    document.removeEventListener("keydown", press)
    root.removeEventListener("focusout", leave)
  }
}
