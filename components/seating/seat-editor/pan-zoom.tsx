"use client"

import { type ReactNode, type Ref, useCallback, useEffect, useImperativeHandle, useMemo, useRef, useState } from "react"
import {
  brought,
  fitted,
  pulled,
  revealed,
  type View,
  type ViewBounds,
  WHOLE,
  zoomedTo,
} from "@/lib/core/venues/rules/pan-zoom"
import { useGesture } from "./use-gesture"
import { ZoomBar } from "./zoom-bar"

export type PanZoomHandle = {
  /** Centres a point (fractions of the drawing's width and height) at a readable size. */
  show: (x: number, y: number) => void
  /** Moves the drawing just enough to show a point. */
  reveal: (x: number, y: number) => void
  zoomBy: (factor: number) => void
  fit: () => void
  /** Scrolls the drawing when the pointer is near the edge of the frame. Returns true when it moved. */
  panNear: (clientX: number, clientY: number) => boolean
  /** Ends panNear. */
  rest: () => void
  /** A point of the window as fractions of the drawing; null outside the frame. */
  point: (clientX: number, clientY: number) => { x: number; y: number } | null
}

/**
 * A drawing that can be moved and zoomed. During a gesture only the CSS transform changes, which is fast; at its end
 * the drawing is laid out at the new size. `ratio` = height / width, `natural` = width in pixels at 100 %. `onScale`
 * receives the scale after each layout.
 */
export function PanZoom({
  ratio,
  natural,
  begin,
  onScale,
  children,
  ref,
}: {
  ratio: number
  natural: number
  /** The part shown at first. */
  begin: ViewBounds
  onScale: (scale: number) => void
  children: ReactNode
  ref?: Ref<PanZoomHandle>
}) {
  const frame = useRef<HTMLDivElement>(null)
  const sheet = useRef<HTMLDivElement>(null)
  const [view, setView] = useState<View>({ width: 0, x: 0, y: 0 })
  const now = useRef(view)
  const drawing = useMemo(() => ({ ratio, natural }), [ratio, natural])
  const commit = useCallback(
    (next: View) => {
      if (next === now.current) return
      now.current = next
      setView(next)
      onScale(next.width / natural)
    },
    [natural, onScale],
  )
  /** Lays out the drawing for the size of the frame. */
  const lay = useCallback(
    (next: (view: View, box: DOMRect) => View) => {
      const box = frame.current?.getBoundingClientRect()
      if (box) commit(next(now.current, box))
    },
    [commit],
  )
  const first = useRef(begin)
  useEffect(() => {
    const begun = () => lay((_, box) => fitted(first.current, box, drawing))
    begun()
    const element = frame.current
    if (!element || typeof ResizeObserver === "undefined") return
    let width = element.clientWidth
    const observer = new ResizeObserver(() => {
      // Hidden, e.g. while something else is printed: keep the visible part.
      if (element.clientWidth === 0 || Math.abs(element.clientWidth - width) < 2) return
      width = element.clientWidth
      begun()
    })
    observer.observe(element)
    return () => observer.disconnect()
  }, [lay, drawing])

  const gesture = useGesture({ frame, sheet, now, commit, drawing })
  const zoomBy = (factor: number) =>
    lay((from, box) => zoomedTo(from, from.width * factor, { x: box.width / 2, y: box.height / 2 }, drawing))
  const fit = () => lay((_, box) => fitted(WHOLE, box, drawing))
  useImperativeHandle(ref, () => ({
    show: (x, y) => lay((from, box) => brought(from, { x, y }, box, drawing)),
    reveal: (x, y) => lay((from, box) => revealed(from, { x, y }, box, drawing)),
    zoomBy,
    fit,
    panNear: (clientX, clientY) => {
      const box = frame.current?.getBoundingClientRect()
      const pull = box ? pulled({ x: clientX - box.left, y: clientY - box.top }, box) : { x: 0, y: 0 }
      if (pull.x === 0 && pull.y === 0) return false
      gesture.nudge(pull.x, pull.y)
      return true
    },
    rest: gesture.settle,
    point: (clientX, clientY) => {
      const box = frame.current?.getBoundingClientRect()
      const drawn = sheet.current?.getBoundingClientRect()
      if (!box || !drawn || clientX < box.left || clientX > box.right) return null
      if (clientY < box.top || clientY > box.bottom) return null
      return { x: (clientX - drawn.left) / drawn.width, y: (clientY - drawn.top) / (drawn.width * ratio) }
    },
  }))

  return (
    <div className="relative h-full min-h-0">
      <div
        ref={frame}
        className="h-full w-full overflow-hidden"
        style={{ touchAction: "none", userSelect: "none", WebkitUserSelect: "none" }}
        // Browsers scroll to the focused element even with hidden overflow. Only the transform may move the drawing.
        onScroll={(event) => event.currentTarget.scrollTo(0, 0)}
        {...gesture.handlers}
      >
        <Sheet ref={sheet} view={view}>
          {children}
        </Sheet>
      </div>
      <ZoomBar percent={Math.round((view.width / natural) * 100)} onZoom={zoomBy} onFit={fit} />
    </div>
  )
}

function Sheet({ view, children, ref }: { view: View; children: ReactNode; ref: Ref<HTMLDivElement> }) {
  const transform = `translate(${view.x}px, ${view.y}px)`
  return (
    <div ref={ref} className="relative" style={{ width: view.width || "100%", transform, transformOrigin: "0 0" }}>
      {children}
    </div>
  )
}
