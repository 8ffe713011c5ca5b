"use client"

import { type RefObject, useEffect, useLayoutEffect, useRef } from "react"

// In pixels.
const GAP = 4
const NARROWEST = 260
const TALLEST = 280

function place(list: HTMLElement | null, field: HTMLElement | null): void {
  const box = field?.parentElement?.getBoundingClientRect()
  if (!list || !box) return
  const { clientWidth, clientHeight } = document.documentElement
  const below = clientHeight - box.bottom
  const isAbove = below < TALLEST / 2 && box.top > below
  const width = Math.min(Math.max(box.width, NARROWEST), clientWidth - 2 * GAP)
  const maxHeight = `${Math.min(TALLEST, (isAbove ? box.top : below) - 2 * GAP)}px`
  Object.assign(list.style, { top: "0", left: "0", width: `${width}px`, maxHeight, overflowY: "auto" })
  // In a dialog, fixed positions count from the dialog's corner.
  const origin = list.getBoundingClientRect()
  list.style.top = `${(isAbove ? box.top - origin.height - GAP : box.bottom + GAP) - origin.top}px`
  list.style.left = `${Math.min(box.left, clientWidth - width - GAP) - origin.left}px`
}

/** Keeps a fixed list at the frame of its field, so that no dialog cuts it off and nothing moves when it closes. Keeps option `at` in view. */
export function useFloatingList(field: RefObject<HTMLElement | null>, at: number): RefObject<HTMLDivElement | null> {
  const list = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => place(list.current, field.current))
  useEffect(() => void list.current?.children[at]?.scrollIntoView({ block: "nearest" }), [at])
  useEffect(() => {
    const follow = (): void => place(list.current, field.current)
    window.addEventListener("scroll", follow, true)
    window.addEventListener("resize", follow)
    return () => {
      window.removeEventListener("scroll", follow, true)
      window.removeEventListener("resize", follow)
    }
  }, [field])
  return list
}
