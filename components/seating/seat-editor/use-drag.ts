"use client"

import { type PointerEvent, type RefObject, useRef } from "react"
import type { Point } from "@/components/ui/pointer/press"
import { trackPress } from "@/components/ui/pointer/track-press"
import type { Hand } from "./hand/make-hand"
import type { SeatCanvasHandle } from "./seat-canvas"
import type { Judge } from "./use-placing"

/**
 * Drags people from seats or from the list of people without one. A card follows the pointer and shows whether they
 * fit. The hall scrolls near the edge of the drawing. Escape cancels.
 */
export function useDrag(canvas: RefObject<SeatCanvasHandle | null>, { store, place }: Hand, judge: Judge) {
  const card = useRef<HTMLDivElement>(null)
  const begin = (event: PointerEvent, ids: readonly string[]) => {
    let over: string | null | undefined
    const look = ({ x, y }: Point) => {
      if (card.current) card.current.style.transform = `translate(${x + 14}px, ${y + 12}px)`
      const seatId = canvas.current?.seatAt(x, y) ?? null
      if (seatId === over) return
      over = seatId
      store.set({ drag: { ids, verdict: seatId === null ? null : judge(ids, seatId) } })
    }
    const end = () => {
      canvas.current?.rest()
      store.set({ drag: null })
    }
    trackPress(event, {
      onMove: look,
      scroll: ({ x, y }) => canvas.current?.panNear(x, y) ?? false,
      onDrop: () => {
        end()
        if (over) place(ids, over)
      },
      onCancel: end,
    })
  }
  return { card, begin }
}
export type SeatDrag = ReturnType<typeof useDrag>
