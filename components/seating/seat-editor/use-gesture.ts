"use client"

import { type MouseEvent, type PointerEvent, type RefObject, useEffect, useRef } from "react"
import { type Drawing, type View, zoomedTo } from "@/lib/core/venues/rules/pan-zoom"

const THRESHOLD = 5
const WHEEL_REST = 160

type Start = { view: View; x: number; y: number; distance: number }

/** Pan with one pointer, pinch with two, zoom with the wheel. Clicks at the end of a pan are ignored. */
export function useGesture({
  frame,
  sheet,
  now,
  commit,
  drawing,
}: {
  frame: RefObject<HTMLDivElement | null>
  sheet: RefObject<HTMLDivElement | null>
  now: RefObject<View>
  commit: (view: View) => void
  drawing: Drawing
}) {
  const pointers = useRef(new Map<number, { x: number; y: number }>())
  const start = useRef<Start | null>(null)
  const moving = useRef<View | null>(null)
  const dragged = useRef(false)

  const draw = (next: View) => {
    const element = sheet.current
    if (!element) return
    moving.current = next
    element.style.willChange = "transform"
    element.style.transform = `translate(${next.x}px, ${next.y}px) scale(${next.width / now.current.width})`
  }
  const settle = () => {
    const element = sheet.current
    if (element) element.style.willChange = ""
    if (moving.current) commit(moving.current)
    moving.current = null
  }
  const hold = (): Start => {
    const [a, b] = [...pointers.current.values()]
    const view = moving.current ?? now.current
    if (!a) return { view, x: 0, y: 0, distance: 0 }
    if (!b) return { view, x: a.x, y: a.y, distance: 0 }
    return { view, x: (a.x + b.x) / 2, y: (a.y + b.y) / 2, distance: Math.hypot(a.x - b.x, a.y - b.y) }
  }
  const local = (event: { clientX: number; clientY: number }) => {
    const box = frame.current?.getBoundingClientRect()
    return { x: event.clientX - (box?.left ?? 0), y: event.clientY - (box?.top ?? 0) }
  }

  useEffect(() => {
    const element = frame.current
    if (!element) return
    let rest: ReturnType<typeof setTimeout> | undefined
    const onWheel = (event: WheelEvent) => {
      event.preventDefault()
      const view = moving.current ?? now.current
      const factor = Math.exp(-event.deltaY * (event.ctrlKey ? 0.01 : 0.0016))
      draw(zoomedTo(view, view.width * factor, local(event), drawing))
      clearTimeout(rest)
      rest = setTimeout(settle, WHEEL_REST)
    }
    element.addEventListener("wheel", onWheel, { passive: false })
    return () => {
      clearTimeout(rest)
      element.removeEventListener("wheel", onWheel)
    }
  })

  const end = (event: PointerEvent) => {
    pointers.current.delete(event.pointerId)
    if (pointers.current.size === 0) {
      settle()
      start.current = null
    } else start.current = hold()
  }

  const handlers = {
    onPointerDown: (event: PointerEvent) => {
      if (event.pointerType === "mouse" && event.button > 1) return
      if (pointers.current.size === 0) dragged.current = false
      pointers.current.set(event.pointerId, local(event))
      start.current = hold()
    },
    onPointerMove: (event: PointerEvent) => {
      if (!pointers.current.has(event.pointerId) || !start.current) return
      pointers.current.set(event.pointerId, local(event))
      const from = start.current
      const to = hold()
      if (!dragged.current && from.distance === 0 && Math.hypot(to.x - from.x, to.y - from.y) < THRESHOLD) return
      if (!dragged.current) frame.current?.setPointerCapture(event.pointerId)
      dragged.current = true
      // Two fingers zoom around the point between them, which then follows them.
      const pinched = from.distance > 0 && to.distance > 0
      const view = pinched
        ? zoomedTo(from.view, (from.view.width * to.distance) / from.distance, from, drawing)
        : from.view
      draw({ ...view, x: view.x + to.x - from.x, y: view.y + to.y - from.y })
    },
    onPointerUp: end,
    onPointerCancel: end,
    onClickCapture: (event: MouseEvent) => {
      if (!dragged.current) return
      event.stopPropagation()
      event.preventDefault()
      dragged.current = false
    },
  }
  return {
    handlers,
    /** Moves the picture by some pixels. `settle`: also lay it out again. */
    nudge: (right: number, down: number) => {
      const view = moving.current ?? now.current
      draw({ ...view, x: view.x + right, y: view.y + down })
    },
    settle,
  }
}
