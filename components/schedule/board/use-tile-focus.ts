"use client"

import { type RefObject, useEffect, useRef } from "react"

/**
 * Keeps the focus on a meeting when its tile is rendered again in another row or on another day. If it is not visible,
 * focuses the board.
 */
export function useTileFocus(root: RefObject<HTMLElement | null>): void {
  const last = useRef("")
  useEffect(() => {
    const note = (event: FocusEvent) => {
      if (!(event.target instanceof Element) || event.target === document.body) return
      const meeting = event.target.closest<HTMLElement>("[data-meeting]")?.dataset.meeting
      // A dialog returns the focus when it closes. Any other element keeps it.
      if (meeting !== undefined) last.current = meeting
      else if (!event.target.closest("[role=dialog]")) last.current = ""
    }
    // After using the pointer, the focus does not return.
    const forget = (event: PointerEvent) => {
      if (event.target instanceof Element && !event.target.closest("[role=dialog]")) last.current = ""
    }
    document.addEventListener("focusin", note)
    document.addEventListener("pointerdown", forget)
    return () => {
      document.removeEventListener("focusin", note)
      document.removeEventListener("pointerdown", forget)
    }
  }, [])
  // After every render: has the focused tile disappeared?
  useEffect(() => {
    if (last.current === "" || document.activeElement !== document.body) return
    const block = root.current?.querySelector<HTMLElement>(`[data-meeting="${CSS.escape(last.current)}"]`)
    const meeting = last.current
    ;(block ?? root.current?.querySelector<HTMLElement>("[data-board]"))?.focus()
    last.current = meeting
  })
}
