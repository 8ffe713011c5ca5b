"use client"

import {
  type KeyboardEvent,
  type MouseEvent,
  type PointerEvent,
  type Ref,
  useCallback,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
} from "react"
import { detailAt } from "@/components/seating/seat-map/detail"
import { px, py } from "@/components/seating/seat-map/scale"
import type { SeatLooks } from "@/components/seating/seat-map/seat-layer"
import { isSecondClick } from "@/components/ui/pointer/double-click"
import { seatFinder } from "@/lib/core/venues/rules/seat-finder"
import { type HallView, inView } from "@/lib/core/venues/rules/view"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import type { GroupLabel } from "./group-labels"
import type { Adding } from "./hand/choosing"
import { type HandStore, useHandState } from "./hand-store"
import { type Marks, Overlay } from "./overlay"
import { PanZoom, type PanZoomHandle } from "./pan-zoom"
import { SeatDrawing, type SeatDrawingProps } from "./seat-drawing"
import { useMarquee } from "./use-marquee"
import { usedPart } from "./used-part"

export type SeatCanvasHandle = {
  showSeat: (seatId: string) => void
  seatAt: (clientX: number, clientY: number) => string | null
  panNear: (clientX: number, clientY: number) => boolean
  rest: () => void
  zoomBy: (factor: number) => void
  fit: () => void
}

/** The assumed width of the frame (pixels) before it is measured. */
const USUAL_WIDTH = 860
/** Minimum width of a seat for a finger (pixels). Smaller seats are zoomed in first. */
const FINGER = 24
const ROW_MARK = 0.7

type Props = {
  geometry: HallGeometry
  view: HallView
  title: string
  looks: SeatLooks
  marks: Marks
  labels: (drawn: ReadonlyMap<string, Seat>) => readonly GroupLabel[]
  onSeat: (seatId: string, adding: Adding) => void
  onRow: (seats: readonly Seat[], adding: Adding) => void
  onMarquee: (seatIds: readonly string[], adding: Adding) => void
  onWalk: (seatId: string, adding: Adding) => void
  /** Called only while somebody is being moved. */
  onHover: (seatId: string | null) => void
  /** A seat was pressed. Returns true when a drag begins. */
  onGrip: (seatId: string, event: PointerEvent) => boolean
  onKey: (event: KeyboardEvent, seat: Seat) => boolean
  ref?: Ref<SeatCanvasHandle>
}

/** The hall in a frame with pan and zoom, with one tab stop for the keyboard. */
export function SeatCanvas(props: Props) {
  const { geometry, view, title, looks, marks, labels, onKey, ref } = props
  const { store } = marks
  const marqueeTool = useHandState(store, (hand) => hand.tool === "marquee")
  const frame = useRef<PanZoomHandle>(null)
  const touched = useRef(false)
  const drawn = useMemo(() => inView(geometry, view), [geometry, view])
  const known = useMemo(() => new Map(drawn.seats.map((seat) => [seat.id, seat])), [drawn])
  const finder = useMemo(() => seatFinder(drawn.seats), [drawn])
  const width = px(geometry.width)
  const height = py(geometry.height)
  const [scale, setScale] = useState(USUAL_WIDTH / width)
  const detail = detailAt(scale)
  const begin = useMemo(() => usedPart(drawn, looks, width, height), [drawn, looks, width, height])
  const groupLabels = useMemo(() => (detail === "blocks" ? labels(known) : []), [detail, labels, known])

  const pointAt = useCallback(
    (clientX: number, clientY: number) => {
      const point = frame.current?.point(clientX, clientY)
      return point ? { x: point.x * geometry.width, y: point.y * geometry.height } : null
    },
    [geometry],
  )
  const seatAt = (clientX: number, clientY: number): Seat | null => {
    const point = pointAt(clientX, clientY)
    return point && finder.at(point.x, point.y)
  }
  const bring = (seat: Seat) => frame.current?.show(px(seat.x) / width, py(seat.y) / height)
  useImperativeHandle(ref, () => ({
    showSeat: (seatId) => {
      const seat = known.get(seatId)
      if (seat) bring(seat)
    },
    seatAt: (clientX, clientY) => seatAt(clientX, clientY)?.id ?? null,
    panNear: (clientX, clientY) => frame.current?.panNear(clientX, clientY) ?? false,
    rest: () => frame.current?.rest(),
    zoomBy: (factor) => frame.current?.zoomBy(factor),
    fit: () => frame.current?.fit(),
  }))
  const marquee = useMarquee(pointAt, ({ a, b }, add) =>
    props.onMarquee(
      finder.within(a, b).map((seat) => seat.id),
      { add },
    ),
  )

  const onPointerDown = (event: PointerEvent) => {
    touched.current = event.pointerType === "touch"
    if (touched.current || event.button !== 0) return
    const add = event.shiftKey || event.ctrlKey || event.metaKey
    if (marqueeTool || event.shiftKey) {
      event.stopPropagation()
      marquee.begin(event, marqueeTool ? add : event.ctrlKey || event.metaKey)
      return
    }
    const seat = seatAt(event.clientX, event.clientY)
    if (seat && !add && props.onGrip(seat.id, event)) event.stopPropagation()
  }
  const onClick = (event: MouseEvent) => {
    if (isSecondClick(event)) return
    const adding = { add: event.shiftKey || event.ctrlKey || event.metaKey }
    // Assistive technology may click without a position, but names the seat.
    const named = (event.target as Element).closest("[data-seat]")?.getAttribute("data-seat")
    const seat = seatAt(event.clientX, event.clientY) ?? known.get(named ?? "")
    if (seat) {
      props.onSeat(seat.id, adding)
      if (touched.current && scale * px(1) < FINGER) bring(seat)
      return
    }
    const point = pointAt(event.clientX, event.clientY)
    const mark =
      point &&
      drawn.rowMarks.find(
        (candidate) => Math.abs(candidate.x - point.x) < ROW_MARK && Math.abs(candidate.y - point.y) < ROW_MARK,
      )
    if (mark)
      props.onRow(
        drawn.seats.filter((rowSeat) => rowSeat.area === mark.area && rowSeat.rowLabel === mark.label),
        adding,
      )
  }

  return (
    <div
      // Does not change while the pointer moves: the cursor is inherited, so thousands of seats would be restyled.
      className={`h-full min-h-0 ${marqueeTool ? "seats-framed" : "seats-held"}`}
      onPointerDownCapture={onPointerDown}
      onPointerMove={(event) => {
        if (event.pointerType === "touch") return
        props.onHover(seatAt(event.clientX, event.clientY)?.id ?? null)
      }}
      onPointerLeave={() => props.onHover(null)}
    >
      <PanZoom key={view} ref={frame} ratio={height / width} natural={width} begin={begin} onScale={setScale}>
        <HandDrawing
          {...{ store, drawn, view, title, looks, detail, onClick, onKey }}
          onWalk={(seatId, add) => {
            props.onWalk(seatId, { add })
            const seat = known.get(seatId)
            if (seat) frame.current?.reveal(px(seat.x) / width, py(seat.y) / height)
          }}
          overlay={(focused) => (
            <Overlay {...{ drawn, known, scale, marks, focused }} labels={groupLabels} marquee={marquee.rectangle} />
          )}
        />
      </PanZoom>
    </div>
  )
}

/** The drawing with the selection and the current seat. The frame around it does not re-render with them. */
function HandDrawing({ store, ...rest }: { store: HandStore } & Omit<SeatDrawingProps, "chosen" | "current">) {
  const chosen = useHandState(store, (hand) => hand.chosen)
  const current = useHandState(store, (hand) => hand.cursor)
  return <SeatDrawing {...rest} chosen={chosen} current={current} />
}
