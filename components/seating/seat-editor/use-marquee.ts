"use client"

import { type PointerEvent, useState } from "react"
import { trackPress } from "@/components/ui/pointer/track-press"
import type { Point } from "@/lib/core/venues/rules/seat-finder"

/** Two opposite corners, in seat units. */
export type Rectangle = { a: Point; b: Point }

/** Selects seats by drawing a rectangle over the hall. */
export function useMarquee(
  pointAt: (clientX: number, clientY: number) => Point | null,
  onDone: (rectangle: Rectangle, add: boolean) => void,
) {
  const [rectangle, setRectangle] = useState<Rectangle | null>(null)
  const begin = (event: PointerEvent, add: boolean) => {
    const a = pointAt(event.clientX, event.clientY)
    if (!a) return
    let drawn: Rectangle | null = null
    trackPress(event, {
      onMove: ({ x, y }) => {
        const b = pointAt(x, y)
        if (!b) return
        drawn = { a, b }
        setRectangle(drawn)
      },
      onDrop: () => {
        setRectangle(null)
        if (drawn) onDone(drawn, add)
      },
      onCancel: () => setRectangle(null),
    })
  }
  return { rectangle, begin }
}
