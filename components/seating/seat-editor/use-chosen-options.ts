"use client"

import { useLayoutEffect, useRef } from "react"
import type { HallGeometry } from "@/lib/core/venues/schema"

const NONE: ReadonlySet<string> = new Set()

/**
 * Marks the selected seats for screen readers. Updates only the seats that changed, instead of comparing thousands with
 * every click. `drawn`: the hall whose seats are in the document (null = none yet); when another one is drawn, all are
 * marked again. React renders seats as not selected and never changes that attribute (seat-shape.tsx).
 */
export function useChosenOptions(drawn: HallGeometry | null, chosen: ReadonlySet<string>, prefix: string): void {
  const marked = useRef({ drawn, chosen: NONE })
  useLayoutEffect(() => {
    const before = marked.current.drawn === drawn ? marked.current.chosen : NONE
    const mark = (seatId: string, on: boolean) =>
      document.getElementById(`${prefix}-${seatId}`)?.setAttribute("aria-selected", String(on))
    for (const seatId of marked.current.chosen) if (!chosen.has(seatId)) mark(seatId, false)
    for (const seatId of chosen) if (!before.has(seatId)) mark(seatId, true)
    marked.current = { drawn, chosen: drawn ? chosen : NONE }
  }, [drawn, chosen, prefix])
}
