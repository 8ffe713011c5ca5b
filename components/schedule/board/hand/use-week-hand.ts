"use client"

import { type RefObject, useEffect, useRef } from "react"
import { attachDrag } from "@/components/ui/pointer/attach-drag"
import { scrollBox } from "@/components/ui/pointer/scroll"
import type { Drag } from "@/components/ui/pointer/track-press"
import { isSamePlace, placeOfMeeting } from "@/lib/core/meetings/rules/steps"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { atClock } from "@/lib/schedule/conflicts/rules/clock-days"
import type { Scene } from "../scene"
import type { Hours } from "../week-geometry"
import { lengthOf } from "./board-place"
import { type Grip, isTimed, keyed, placeAt } from "./spots"

/** The scale of the week: `scale` pixels per minute, from the first of its hours. */
type Week = { scene: Scene; hours: Hours; scale: number }

/** The equivalent keys of the day board, where time runs to the right. */
const TURNED: Readonly<Record<string, string>> = {
  ArrowUp: "ArrowLeft",
  ArrowDown: "ArrowRight",
  ArrowLeft: "PageUp",
  ArrowRight: "PageDown",
}

/**
 * Drag and drop on the week board: days side by side, time downwards. Dragging moves between days and times (long press
 * with a finger), the lower edge changes the length. Keys: Enter picks up, up and down five minutes (Shift fifteen,
 * Ctrl the end), left and right the day, Enter drops, Escape cancels, M asks for a place. Evaluated and shown as on the
 * day board.
 */
export function useWeekHand(box: RefObject<HTMLElement | null>, scene: Scene, hours: Hours, scale: number): void {
  const latest = useRef({ scene, hours, scale })
  latest.current = { scene, hours, scale }
  useEffect(() => {
    const element = box.current
    if (!element) return
    const week = () => latest.current
    const letGo = [attachDrag(element, (event) => dragOf(element, event, week)), attachWeekKeys(element, week)]
    return () => {
      for (const release of letGo) release()
    }
  }, [box])
}

function meetingUnder(target: EventTarget | null, { plan, editable }: Scene) {
  const block = target instanceof Element ? target.closest<HTMLElement>("[data-week-meeting]") : null
  const meeting = plan.meetings.find(({ id }) => id === block?.dataset.weekMeeting)
  return block && meeting && editable && !meeting.cancelled && !meeting.closed ? { block, meeting } : null
}

function putDown({ hand, place }: Scene): void {
  const inHand = hand.get()
  hand.set(null)
  if (!inHand || !isTimed(inHand.spot) || isSamePlace(inHand.spot, inHand.meeting)) return
  const { roomId, from, to } = inHand.spot
  place({ meetingId: inHand.meeting.id, roomId, from, to }, inHand.meeting.revision)
}

function dragOf(box: HTMLElement, event: PointerEvent, week: () => Week): Drag | null {
  const taken = meetingUnder(event.target, week().scene)
  if (!taken) return null
  const { meeting } = taken
  const { hand } = week().scene
  const grip: Grip = event.target instanceof Element && event.target.closest("[data-grip]") ? "end" : "move"
  const grab = grip === "end" ? 0 : event.clientY - taken.block.getBoundingClientRect().top
  hand.set(null)
  return {
    onLift: () => hand.set({ meeting, grip, by: "pointer", spot: placeOfMeeting(meeting) }),
    onMove: (at) => {
      hand.point(at)
      const inHand = hand.get()
      if (!inHand || !isTimed(inHand.spot)) return
      const { scene, hours, scale } = week()
      const column = Array.from(box.querySelectorAll<HTMLElement>("[data-column]")).find((element) => {
        const { left, right } = element.getBoundingClientRect()
        return at.x >= left && at.x < right
      })
      const day = scene.days.find(({ iso }) => iso === column?.dataset.column)
      if (!column || !day) return
      const minute = atClock(
        day.from,
        hours.from + (at.y - grab - column.getBoundingClientRect().top) / scale,
        scene.plan.zone,
      )
      const spot = placeAt(inHand.spot, grip, minute, lengthOf(meeting))
      if (!isSamePlace(spot, inHand.spot)) hand.set({ ...inHand, spot })
    },
    onDrop: () => putDown(week().scene),
    onCancel: () => hand.set(null),
    scroll: (at) => scrollBox(box, at),
  }
}

function attachWeekKeys(box: HTMLElement, week: () => Week): () => void {
  const carried = (event: KeyboardEvent): boolean => {
    const { scene } = week()
    const { hand, days, plan, today } = scene
    const inHand = hand.get()
    if (inHand?.by !== "keys" || !isTimed(inHand.spot)) return false
    const key = TURNED[event.key]
    if (key !== undefined) {
      const { shiftKey: shift, ctrlKey, metaKey, altKey: alt } = event
      const context = { roomIds: [], days, zone: plan.zone, dayFrom: today.from, length: lengthOf(inHand.meeting) }
      const spot = keyed(inHand.spot, { key, shift, ctrl: ctrlKey || metaKey, alt }, context)
      if (spot) hand.set({ ...inHand, spot })
    } else if (event.key === "Enter") putDown(scene)
    else if (event.key === "Escape") hand.set(null)
    else return false
    return true
  }
  const onMeeting = (event: KeyboardEvent, meeting: MeetingPlan): boolean => {
    const { hand, open } = week().scene
    const { id: meetingId, roomId, from, to } = meeting
    if (event.ctrlKey || event.metaKey) return false
    if (event.key === "Enter" && from !== null) {
      hand.set({ meeting, grip: "move", by: "keys", spot: placeOfMeeting(meeting) })
      return true
    }
    if (event.key !== "m" && event.key !== "M") return false
    if (from !== null && to !== null) open({ what: "move", placement: { meetingId, roomId, from, to } })
    return true
  }
  const press = (event: KeyboardEvent): void => {
    const meeting = meetingUnder(event.target, week().scene)?.meeting
    if (!carried(event) && !(meeting && onMeeting(event, meeting))) return
    event.preventDefault()
    // The day board listens to keys of the whole page.
    event.stopPropagation()
  }
  const leave = (): void => {
    const { hand } = week().scene
    if (hand.get()?.by === "keys") hand.set(null)
  }
  box.addEventListener("keydown", press)
  box.addEventListener("focusout", leave)
  return () => {
    leave()
    box.removeEventListener("keydown", press)
    box.removeEventListener("focusout", leave)
  }
}
