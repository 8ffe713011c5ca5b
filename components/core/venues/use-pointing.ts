"use client"

import { type PointerEvent, useRef, useState } from "react"
import { UNIT_X, UNIT_Y } from "@/components/seating/seat-map/scale"
import type { SeatPointerKind } from "@/components/seating/seat-map/seat-map"
import type { Point as WindowPoint } from "@/components/ui/pointer/press"
import { trackPress } from "@/components/ui/pointer/track-press"
import type { Point } from "@/lib/core/venues/rules/edit/fixtures"
import { fixtureUnder, seatsBetween } from "@/lib/core/venues/rules/edit/placing"
import type { HallView } from "@/lib/core/venues/rules/view"
import type { HallGeometry } from "@/lib/core/venues/schema"

type Frame = { left: number; top: number; width: number; height: number }
/** A press that has not become a drag. */
type Press = { from: Point; fixture: number; onSeat: boolean }

/** Converts a point of the window to the hall (as seen from the hall, in seat units). */
function hallPoint(drawing: SVGSVGElement, at: WindowPoint, geometry: HallGeometry, view: HallView): Point | null {
  const matrix = drawing.getScreenCTM()
  if (!matrix) return null
  const point = new DOMPoint(at.x, at.y).matrixTransform(matrix.inverse())
  const x = point.x / UNIT_X
  const y = point.y / UNIT_Y
  return view === "stage" ? { x: geometry.width - x, y: geometry.height - y } : { x, y }
}

const frameOf = (a: WindowPoint, b: WindowPoint): Frame => ({
  left: Math.min(a.x, b.x),
  top: Math.min(a.y, b.y),
  width: Math.abs(a.x - b.x),
  height: Math.abs(a.y - b.y),
})

/**
 * Pointer actions on the drawing: a rectangle to select seats, dragging a fixture, a click on the floor. Clicks on
 * seats are handled by the drawing itself (`wasDrag`: the last press was not a click).
 */
export function usePointing({
  geometry,
  view,
  onFrame,
  onFixture,
  onMove,
  onGround,
}: {
  geometry: HallGeometry | null
  view: HallView
  onFrame: (seatIds: readonly string[], more: boolean) => void
  onFixture: (index: number) => void
  onMove: (index: number, by: Point) => void
  onGround: (point: Point) => void
}) {
  const press = useRef<Press | null>(null)
  const notOnSeat = useRef(false)
  const [frame, setFrame] = useState<Frame | null>(null)

  const follow = (event: PointerEvent<SVGSVGElement>, known: HallGeometry, { from, fixture }: Press) => {
    const drawing = event.currentTarget
    const start = { x: event.clientX, y: event.clientY }
    const more = event.shiftKey
    let last = start
    const end = () => {
      notOnSeat.current = true
      setFrame(null)
    }
    trackPress(
      event,
      {
        onLift: () => {
          press.current = null
        },
        onMove: (at) => {
          last = at
          if (fixture < 0) setFrame(frameOf(start, at))
        },
        onDrop: () => {
          end()
          const to = hallPoint(drawing, last, known, view)
          if (!to) return
          if (fixture < 0) return onFrame(seatsBetween(known, from, to), more)
          onFixture(fixture)
          onMove(fixture, { x: to.x - from.x, y: to.y - from.y })
        },
        onCancel: end,
      },
      drawing,
    )
  }
  const onPointer = (kind: SeatPointerKind, seatId: string | null, event: PointerEvent<SVGSVGElement>) => {
    if (kind === "cancel") press.current = null
    // On phones a finger scrolls the page, and the drawing is read-only.
    if (!geometry || event.pointerType === "touch" || event.button !== 0) return
    const point = hallPoint(event.currentTarget, { x: event.clientX, y: event.clientY }, geometry, view)
    if (!point) return
    if (kind === "down") {
      const onSeat = seatId !== null
      press.current = { from: point, fixture: onSeat ? -1 : fixtureUnder(geometry, point), onSeat }
      notOnSeat.current = false
      follow(event, geometry, press.current)
    } else if (kind === "up" && press.current) {
      // Released without a drag: a click.
      const { fixture, onSeat } = press.current
      press.current = null
      if (fixture >= 0) onFixture(fixture)
      else if (!onSeat) onGround(point)
      // The following click must not select a seat that is now under the pointer.
      notOnSeat.current = !onSeat
    }
  }
  return { onPointer, frame, wasDrag: () => notOnSeat.current }
}
