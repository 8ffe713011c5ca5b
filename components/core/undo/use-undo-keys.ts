"use client"

import { useEffect, useRef } from "react"
import type { PageHistory } from "./use-history"

/** Ctrl+Z undoes, Ctrl+Y and Ctrl+Shift+Z redo. Fields and dialogs keep these keys for their text. */
export function useUndoKeys(history: PageHistory, enabled: boolean): void {
  const latest = useRef(history)
  latest.current = history
  useEffect(() => {
    if (!enabled) return
    const press = (event: KeyboardEvent) => {
      const key = event.key.toLowerCase()
      if (event.defaultPrevented || event.altKey || !(event.ctrlKey || event.metaKey)) return
      if (key !== "z" && key !== "y") return
      if (event.target instanceof Element && event.target.closest("input, textarea, select, [role=dialog]")) return
      event.preventDefault()
      if (event.repeat) return
      if (key === "y" || event.shiftKey) latest.current.redo()
      else latest.current.undo()
    }
    document.addEventListener("keydown", press)
    return () => document.removeEventListener("keydown", press)
  }, [enabled])
}
