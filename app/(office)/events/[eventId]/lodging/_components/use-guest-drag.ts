"use client"

import { type RefObject, useEffect, useRef, useState } from "react"
import { attachDrag } from "@/components/ui/pointer/attach-drag"
import type { Point } from "@/components/ui/pointer/press"
import { scrollPage } from "@/components/ui/pointer/scroll"

/** The guest who is dragged, and the room and guest under the pointer. The room "" is the list of those who wait. */
export type GuestDrag = { readonly id: string; readonly roomId?: string; readonly otherId?: string }

const idAt = (element: EventTarget | null, name: "guest" | "room"): string | undefined =>
  element instanceof Element ? element.closest<HTMLElement>(`[data-${name}]`)?.dataset[name] : undefined

/** Drags what has `data-guest` onto what has `data-room`. `card` follows the pointer. */
export function useGuestDrag(
  root: RefObject<HTMLElement | null>,
  card: RefObject<HTMLElement | null>,
  enabled: boolean,
  onDrop: (drag: GuestDrag) => void,
): GuestDrag | null {
  const [drag, setDrag] = useState<GuestDrag | null>(null)
  const drop = useRef(onDrop)
  useEffect(() => {
    drop.current = onDrop
  })
  useEffect(() => {
    if (!root.current || !enabled) return
    return attachDrag(root.current, ({ target }) => {
      const id = idAt(target, "guest")
      if (!id) return null
      let last: GuestDrag | null = null
      return {
        onMove({ x, y }: Point) {
          if (card.current) card.current.style.transform = `translate(${x + 12}px, ${y + 12}px)`
          const under = document.elementFromPoint(x, y)
          const roomId = idAt(under, "room")
          const otherId = idAt(under, "guest")
          if (last && roomId === last.roomId && otherId === last.otherId) return
          last = { id, roomId, otherId }
          setDrag(last)
        },
        onDrop: () => void (last && drop.current(last)),
        onCancel: () => undefined,
        onEnd: () => setDrag(null),
        scroll: scrollPage,
      }
    })
  }, [root, card, enabled])
  return drag
}
