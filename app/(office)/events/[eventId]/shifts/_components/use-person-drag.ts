"use client"

import { type RefObject, useEffect, useRef, useState } from "react"
import { attachDrag } from "@/components/ui/pointer/attach-drag"
import type { Point } from "@/components/ui/pointer/press"
import { scrollPage } from "@/components/ui/pointer/scroll"

/** `overId`: the shift under the pointer. */
export type PersonDrag = { readonly personId: string; readonly at: Point; readonly overId: string | null }
export type PersonDrop = { readonly personId: string; readonly shiftId: string; readonly fromShiftId: string | null }

const shiftOf = (element: Element | null): string | null =>
  element?.closest<HTMLElement>("[data-shift]")?.dataset.shift ?? null

/** Lets an element with `data-person` inside `root` be dragged onto one with `data-shift`. */
export function usePersonDrag(
  root: RefObject<HTMLElement | null>,
  onDrop: (drop: PersonDrop) => void,
): PersonDrag | null {
  const [drag, setDrag] = useState<PersonDrag | null>(null)
  const drop = useRef(onDrop)
  useEffect(() => {
    drop.current = onDrop
  })
  useEffect(() => {
    if (!root.current) return
    return attachDrag(root.current, ({ target }) => {
      const handle = target instanceof Element ? target.closest<HTMLElement>("[data-person]") : null
      const personId = handle?.dataset.person
      if (!personId) return null
      const fromShiftId = shiftOf(handle)
      let overId: string | null = null
      return {
        onMove: (at) => {
          overId = shiftOf(document.elementFromPoint(at.x, at.y))
          setDrag({ personId, at, overId })
        },
        onDrop: () => {
          if (overId && overId !== fromShiftId) drop.current({ personId, shiftId: overId, fromShiftId })
        },
        onCancel: () => {},
        scroll: scrollPage,
        onEnd: () => setDrag(null),
      }
    })
  }, [root])
  return drag
}
