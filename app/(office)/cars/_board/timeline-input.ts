import type { KeyboardEvent } from "react"
import type { Point } from "@/components/ui/pointer/press"
import { scrollBox, scrollPage } from "@/components/ui/pointer/scroll"
import type { Drag } from "@/components/ui/pointer/track-press"
import { STEP } from "@/lib/cars/cars/rules/timing"
import { isSame } from "@/lib/kernel/same"
import { restingHand, type Subject } from "./hand"
import type { Desk } from "./use-desk"

/** The width of the column of names, in pixels. */
export const NAMES = 148

const subjectOf = ({ dataset: { trip, request, leg } }: HTMLElement): Subject =>
  trip ? { tripId: trip } : { requestId: request ?? "", leg: leg === "BACK" ? "BACK" : "OUT" }

/** The drag of what was pressed. `minutes`: how many the timeline shows. */
export function dragOf(root: HTMLElement, down: PointerEvent, minutes: number, desk: () => Desk): Drag | null {
  const block = down.target instanceof Element ? down.target.closest<HTMLElement>("[data-movable]") : null
  const track = block?.parentElement
  if (!block || !track) return null
  const subject = subjectOf(block)
  const resting = restingHand(desk().board.plan, subject)
  const minuteAt = (x: number): number => ((x - track.getBoundingClientRect().left) / track.offsetWidth) * minutes
  const grabbed = minuteAt(down.clientX)
  const rowAt = ({ y }: Point) =>
    [...root.querySelectorAll<HTMLElement>("[data-vehicle]")].find((row) => {
      const { top, bottom } = row.getBoundingClientRect()
      return top <= y && y < bottom
    })
  return {
    onMove(at) {
      const shift = minuteAt(at.x) - grabbed
      // A drag to another car does not change the time by a slip of the hand.
      const hand = {
        vehicleId: rowAt(at)?.dataset.vehicle ?? resting.vehicleId,
        minutes: Math.abs(shift) < 3 * STEP ? 0 : Math.round(shift / STEP) * STEP,
      }
      if (!isSame(hand, desk().hand) || !isSame(subject, desk().subject)) desk().choose(subject, hand)
    },
    onDrop: () => block.focus(),
    onCancel: () => desk().drop(),
    scroll: (at) => [scrollBox(root, at, NAMES), scrollPage(at)].includes(true),
  }
}

/** Arrows move what has the focus, Enter carries the move out, and Escape drops it. */
export function onKey(event: KeyboardEvent<HTMLElement>, desk: Desk, vehicleIds: readonly string[]): void {
  if (!(event.target instanceof HTMLElement) || !("movable" in event.target.dataset)) return
  const subject = subjectOf(event.target)
  const isInHand = isSame(subject, desk.subject) && desk.hand !== null
  const hand = (isInHand && desk.hand) || restingHand(desk.board.plan, subject)
  const row = vehicleIds.indexOf(hand.vehicleId)
  const step = (event.shiftKey ? 6 : 1) * STEP
  const { key } = event
  if (key === "ArrowLeft" || key === "ArrowRight")
    desk.choose(subject, {
      ...hand,
      vehicleId: vehicleIds[Math.max(0, row)] ?? "",
      minutes: hand.minutes + (key === "ArrowLeft" ? -step : step),
    })
  else if (key === "ArrowUp" || key === "ArrowDown") {
    const next = key === "ArrowDown" ? row + 1 : (row < 0 ? vehicleIds.length : row) - 1
    desk.choose(subject, { minutes: hand.minutes, vehicleId: vehicleIds[next] ?? hand.vehicleId })
  } else if (key === "Enter" && isInHand) {
    if (desk.pending && !desk.pending.refusal) void desk.carryOut(desk.pending.draft)
  } else if (key === "Escape") desk.drop()
  else return
  event.preventDefault()
}
