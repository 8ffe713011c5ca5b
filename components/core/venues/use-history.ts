"use client"

import { useState } from "react"
import { changed, historyOf, redone, undone } from "@/lib/core/venues/rules/value-history"

/** An edited value with undo and redo (value-history.ts). */
export function useHistory<T extends object>(first: T) {
  const [history, setHistory] = useState(() => historyOf(first))
  return {
    value: history.present,
    change: (next: T, tag = "") => setHistory((now) => changed(now, next, tag)),
    undo: () => setHistory(undone),
    redo: () => setHistory(redone),
    canUndo: history.past.length > 0,
    canRedo: history.future.length > 0,
  }
}
