"use client"

import { type RefObject, useEffect, useRef } from "react"

type Commands = { undo?: () => void; redo?: () => void; search: () => void; back: () => void }

/** Keyboard shortcuts of the editor. Inactive in text fields and dialogs. */
export function useEditorKeys(root: RefObject<HTMLElement | null>, commands: Commands): void {
  const latest = useRef(commands)
  useEffect(() => {
    latest.current = commands
  })
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const target = event.target
      // A key that is held down takes back one step, not all.
      if (event.defaultPrevented || (event.repeat && (event.ctrlKey || event.metaKey)) || !(target instanceof Element))
        return
      const inEditor = target === document.body || root.current?.contains(target)
      if (!inEditor || target.closest("input, textarea, select, [role=dialog], [role=menu]")) return
      const control = event.ctrlKey || event.metaKey
      const key = event.key.toLowerCase()
      const { undo, redo, search, back } = latest.current
      const meaning =
        control && key === "z"
          ? event.shiftKey
            ? redo
            : undo
          : control && key === "y"
            ? redo
            : key === "/" && !control
              ? search
              : key === "escape"
                ? back
                : undefined
      if (!meaning) return
      event.preventDefault()
      meaning()
    }
    document.addEventListener("keydown", onKey)
    return () => document.removeEventListener("keydown", onKey)
  }, [root])
}
