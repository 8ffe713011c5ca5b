"use client"

import { useTranslations } from "next-intl"
import { type KeyboardEvent, type MouseEvent, type ReactNode, useDeferredValue, useId, useMemo, useState } from "react"
import type { Detail } from "@/components/seating/seat-map/detail"
import { HallFurniture } from "@/components/seating/seat-map/hall-furniture"
import { px, py } from "@/components/seating/seat-map/scale"
import { SeatLayer, type SeatLooks } from "@/components/seating/seat-map/seat-layer"
import { SeatPatterns } from "@/components/seating/seat-map/seat-patterns"
import { seatWords } from "@/components/seating/seat-map/seat-words"
import { useAlive } from "@/components/ui/use-alive"
import { type Direction, neighbourSeat } from "@/lib/core/venues/rules/neighbours"
import type { HallView } from "@/lib/core/venues/rules/view"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { hallRows } from "@/lib/seating/rules/placing"
import { useChosenOptions } from "./use-chosen-options"

const ARROWS: Record<string, Direction> = { ArrowLeft: "left", ArrowRight: "right", ArrowUp: "up", ArrowDown: "down" }

/** The drawing is a listbox, its seats are the options. */
const LISTBOX = { role: "listbox", "aria-multiselectable": "true", tabIndex: 0 } as const

export type SeatDrawingProps = {
  /** As drawn: turned when seen from the stage. */
  drawn: HallGeometry
  view: HallView
  title: string
  looks: SeatLooks
  chosen: ReadonlySet<string>
  detail: Detail
  /** The seat last clicked or focused, where arrow keys start. */
  current: string | null
  onClick: (event: MouseEvent<SVGSVGElement>) => void
  onWalk: (seatId: string, extend: boolean) => void
  /** Any other key on the current seat. Returns true when it was handled. */
  onKey: (event: KeyboardEvent, seat: Seat) => boolean
  /** Rendered above the seats, with the focused seat. */
  overlay: (focused: Seat | null) => ReactNode
}

/**
 * The hall as a list that can be navigated with arrow keys: one tab stop, with a layer for temporary marks above the
 * seats.
 */
export function SeatDrawing(props: SeatDrawingProps) {
  const { drawn, view, title, looks, chosen, detail, current, onClick, onWalk, onKey, overlay } = props
  const t = useTranslations("venues")
  const prefix = useId()
  const [focused, setFocused] = useState(false)
  const known = useMemo(() => new Map(drawn.seats.map((seat) => [seat.id, seat])), [drawn])
  const rows = useMemo(() => [...hallRows(drawn).values()], [drawn])
  const names = useMemo(() => new Map(drawn.seats.map((seat) => [seat.id, seatWords(t, seat)])), [drawn, t])
  const furniture = useMemo(
    () => <HallFurniture geometry={drawn} lectern={t("map.lectern")} turned={view === "stage"} />,
    [drawn, t, view],
  )
  // Colours first, names afterwards, because rendering thousands of names takes time.
  const shown = useDeferredValue(detail, "blocks")
  const alive = useAlive()
  useChosenOptions(alive ? drawn : null, chosen, prefix)
  const at = (current === null ? undefined : known.get(current)) ?? drawn.seats[0]

  const onKeyDown = (event: KeyboardEvent<SVGSVGElement>) => {
    if (!at || event.altKey) return
    setFocused(true)
    const direction = ARROWS[event.key]
    if (!direction || event.ctrlKey || event.metaKey) {
      if (onKey(event, at)) event.preventDefault()
      return
    }
    event.preventDefault()
    const next = neighbourSeat(drawn, at, direction)
    if (next) onWalk(next.id, event.shiftKey)
  }
  return (
    <>
      <svg
        className="drawing"
        viewBox={`0 0 ${px(drawn.width)} ${py(drawn.height)}`}
        // The current seat is framed instead. A focus ring around the whole hall would be outside the window.
        style={{ display: "block", width: "100%", height: "auto", outline: "none" }}
        {...LISTBOX}
        {...(at ? { "aria-activedescendant": `${prefix}-${at.id}` } : {})}
        aria-label={title}
        onKeyDown={onKeyDown}
        onFocus={(event) => setFocused(event.currentTarget.matches(":focus-visible"))}
        onPointerDown={() => setFocused(false)}
        onBlur={() => setFocused(false)}
        onClick={onClick}
      >
        <SeatPatterns prefix={prefix} />
        {furniture}
        {alive ? <SeatLayer rows={rows} looks={looks} prefix={prefix} detail={shown} names={names} /> : null}
      </svg>
      {overlay(focused ? (at ?? null) : null)}
    </>
  )
}
