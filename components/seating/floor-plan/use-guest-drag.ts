"use client"

import { type RefObject, useEffect, useRef, useState } from "react"
import { attachDrag } from "@/components/ui/pointer/attach-drag"
import type { Point } from "@/components/ui/pointer/press"
import { scrollBox, scrollPage } from "@/components/ui/pointer/scroll"
import type { Commands } from "./use-commands"
import type { Floor } from "./use-floor"

const TARGETS = "[data-seat], [data-table], [data-tray]"

/**
 * Drags guests from any `[data-person]` inside `root` to a seat, a table or the side. The party comes along unless Shift or Alt is down.
 * Returns who is being dragged, and the ref of the label that follows the pointer.
 */
export function useGuestDrag(root: RefObject<HTMLElement | null>, floor: Floor, commands: Commands) {
  const [dragged, setDragged] = useState<readonly string[] | null>(null)
  const label = useRef<HTMLDivElement>(null)
  const latest = useRef({ floor, commands })
  latest.current = { floor, commands }
  useEffect(() => {
    const page = root.current
    if (!page) return
    return attachDrag(page, ({ target, shiftKey, altKey }) => {
      const from = target instanceof Element ? target.closest("[data-person]") : null
      const id = from?.getAttribute("data-person")
      if (!id || !latest.current.floor.mayEdit) return null
      const ids = shiftKey || altKey ? [id] : latest.current.commands.partyOf(id)
      let over: Element | null = null
      const pointAt = (next: Element | null): void => {
        over?.removeAttribute("data-over")
        over = next
        over?.setAttribute("data-over", "")
      }
      return {
        onLift: () => {
          latest.current.floor.select(null)
          setDragged(ids)
        },
        onMove: ({ x, y }: Point) => {
          label.current?.style.setProperty("transform", `translate(${x + 12}px, ${y + 12}px)`)
          pointAt(document.elementFromPoint(x, y)?.closest(TARGETS) ?? null)
        },
        scroll: (at) => {
          const box = page.querySelector("[data-scrolls]")
          return (box !== null && at.x < box.getBoundingClientRect().right && scrollBox(box, at)) || scrollPage(at)
        },
        onDrop: () => {
          const { place, unseat } = latest.current.commands
          const seatId = over?.getAttribute("data-seat")
          const tableId = over?.getAttribute("data-table")
          if (seatId) place(ids, { seatId })
          else if (tableId) place(ids, { tableId })
          else if (over && !over.contains(from ?? null)) unseat(ids)
        },
        onCancel: () => {},
        onEnd: () => {
          pointAt(null)
          setDragged(null)
        },
      }
    })
  }, [root])
  return { dragged, label }
}
