"use client"

import { type KeyboardEvent, type RefObject, useEffect, useRef, useState } from "react"
import { attachDrag } from "@/components/ui/pointer/attach-drag"
import { scrollBox } from "@/components/ui/pointer/scroll"
import { GRID, landingPlace, snapped } from "@/lib/core/venues/rules/floor-plan/space"
import { turnedAbout } from "@/lib/core/venues/rules/floor-plan/turn"
import type { FloorObject } from "@/lib/core/venues/schema/floor-plan"
import { isSame } from "@/lib/kernel/same"
import type { Floor } from "./use-floor"

const ARROWS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
}
const LONG_STEP = 4

/** An object whose lower right corner is pulled by so much. The opposite corner stays. */
function pulled(object: FloorObject, dx: number, dy: number): FloorObject {
  const by = turnedAbout({ x: 0, y: 0, angle: 360 - object.angle }, { x: dx, y: dy })
  const width = Math.max(GRID, snapped(object.width + by.x))
  const height = object.kind === "door" ? object.height : Math.max(GRID, snapped(object.height + by.y))
  const { x, y } = turnedAbout(object, {
    x: object.x + (width - object.width) / 2,
    y: object.y + (height - object.height) / 2,
  })
  return { ...object, x, y, width, height }
}

/**
 * Moves and resizes the objects in `box` by pointer, and moves them by arrow keys. `moved` is the object where it would land. It is
 * saved as one step when the pointer or the key is released.
 */
export function useObjectDrag(box: RefObject<HTMLElement | null>, floor: Floor, unit: number) {
  const [moved, setMoved] = useState<FloorObject | null>(null)
  const latest = useRef({ floor, unit, moved })
  latest.current = { floor, unit, moved: latest.current.moved }
  const [hand] = useState(() => {
    const show = (object: FloorObject | null): void => {
      if (isSame(object, latest.current.moved)) return
      latest.current.moved = object
      setMoved(object)
    }
    const moveTo = (object: FloorObject, x: number, y: number): void =>
      show({ ...object, ...landingPlace(object, { x, y }, latest.current.floor.description.floorPlan) })
    const drop = (): void => {
      const { floor: now, moved: object } = latest.current
      const before = object && now.objectOf.get(object.id)
      show(null)
      if (!object || !before || isSame(object, before)) return
      const { id, x, y, width, height } = object
      const isResized = width !== before.width || height !== before.height
      now.edit(isResized ? { op: "place", id, x, y, width, height, angle: object.angle } : { op: "move", id, x, y })
    }
    return { show, moveTo, drop }
  })
  useEffect(() => {
    const area = box.current
    if (!area) return
    return attachDrag(area, ({ target, clientX, clientY }) => {
      const grip = target instanceof Element ? target.closest("[data-object], [data-corner]") : null
      const corner = grip?.getAttribute("data-corner")
      const object = latest.current.floor.objectOf.get(corner ?? grip?.getAttribute("data-object") ?? "")
      if (!object || !latest.current.floor.mayDraw) return null
      const start = { x: clientX + area.scrollLeft, y: clientY + area.scrollTop }
      return {
        onLift: () => latest.current.floor.select({ kind: "object", id: object.id }),
        onMove: ({ x, y }) => {
          const dx = (x + area.scrollLeft - start.x) / latest.current.unit
          const dy = (y + area.scrollTop - start.y) / latest.current.unit
          if (corner) hand.show(pulled(object, dx, dy))
          else hand.moveTo(object, object.x + dx, object.y + dy)
        },
        scroll: (at) => scrollBox(area, at),
        onDrop: hand.drop,
        onCancel: () => hand.show(null),
      }
    })
  }, [box, hand])
  return {
    moved,
    drop: hand.drop,
    /** True if the key was an arrow. */
    nudge: (object: FloorObject, { key, shiftKey }: KeyboardEvent): boolean => {
      const [dx, dy] = ARROWS[key] ?? []
      if (dx === undefined || dy === undefined) return false
      const from = latest.current.moved ?? object
      const step = shiftKey ? LONG_STEP * GRID : GRID
      hand.moveTo(object, from.x + dx * step, from.y + dy * step)
      return true
    },
  }
}
