"use client"

import { Accessibility } from "lucide-react"
import { memo, type ReactElement } from "react"
import { CHAIR_RADIUS, type NamePlace } from "@/lib/core/venues/rules/floor-plan/name-places"
import { groupColour } from "@/lib/core/venues/rules/group-colours"
import type { Seat } from "@/lib/core/venues/schema"
import type { Floor } from "./use-floor"
import type { Guest } from "./use-guests"
import { LINE_HEIGHT, type Scale } from "./use-scale"
import type { FloorWords } from "./use-words"

export const COLOURS = {
  ink: "#1c1b19",
  faint: "#8c867a",
  line: "#c3bbab",
  paper: "#f4f1ea",
  selected: "#2b5b84",
  wrong: "#b3261e",
}
/** Marks are left out of chairs with a smaller radius, in pixels. */
const MARKED_RADIUS = 6.5

type Props = Pick<Floor, "guestAt"> &
  Pick<Scale, "unit" | "names"> & {
    chairs: readonly Seat[]
    words: FloorWords
    showsMarks: boolean
    /** Seats that are selected or found. */
    stressed: ReadonlySet<string> | undefined
    /** Seats that a problem is about. */
    flagged: ReadonlySet<string>
    /** The Tab key reaches them. */
    isOpen: boolean
  }

function Name({ place, unit, size }: { place: NamePlace; unit: number; size: number }): ReactElement {
  const { left, right, top, bottom, align, lines, isVertical } = place
  const along = (from: number, to: number): number =>
    unit * (align === "start" ? from : align === "end" ? to : (from + to) / 2)
  const x = isVertical ? left * unit : along(left, right)
  const y = isVertical ? along(bottom, top) : top * unit
  return (
    <text
      data-name
      transform={`translate(${x} ${y})${isVertical ? " rotate(-90)" : ""}`}
      textAnchor={align}
      fontSize={size}
      fill={COLOURS.ink}
    >
      {lines.map((line, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: lines have no identity but their place
        <tspan key={at} x={0} y={(at * LINE_HEIGHT + 0.9) * size}>
          {line}
        </tspan>
      ))}
    </text>
  )
}

function Mark({ seat, guest, unit }: { seat: Seat; guest: Guest | undefined; unit: number }): ReactElement | null {
  const x = seat.x * unit
  const y = seat.y * unit
  const size = Math.min(16, unit * 0.6)
  const isAside = Boolean(guest?.mark)
  const icon = { x: x - size / 2 + (isAside ? size * 0.7 : 0), y: y - size / 2 - (isAside ? size * 0.7 : 0) }
  return (
    <>
      {guest?.mark ? (
        <text
          x={x}
          y={y}
          dy="0.36em"
          textAnchor="middle"
          fontSize={Math.min(12, (unit * 0.85) / Math.max(1.5, guest.mark.length * 0.75))}
          fill={COLOURS.ink}
        >
          {guest.mark}
        </text>
      ) : null}
      {(guest ? guest.wheelchair : seat.accessible) ? (
        <>
          <circle cx={icon.x + size / 2} cy={icon.y + size / 2} r={size * 0.58} fill={COLOURS.selected} />
          <Accessibility {...icon} size={size} color="#ffffff" />
        </>
      ) : null}
    </>
  )
}

/** The chairs of one table or block, with the names beside them. A line joins neighbours of one party. */
export const Chairs = memo(function Chairs(props: Props): ReactElement {
  const { chairs, guestAt, unit, names, words, showsMarks, stressed, flagged, isOpen } = props
  const radius = CHAIR_RADIUS * unit
  return (
    <>
      {chairs.map((seat, at) => {
        const next = chairs[(at + 1) % chairs.length]
        const party = guestAt.get(seat.id)?.party
        const isJoined =
          next && party && party === guestAt.get(next.id)?.party && Math.hypot(seat.x - next.x, seat.y - next.y) < 2.2
        return isJoined ? (
          <line
            key={seat.id}
            x1={seat.x * unit}
            y1={seat.y * unit}
            x2={next.x * unit}
            y2={next.y * unit}
            stroke={COLOURS.faint}
            strokeWidth={2.5}
          />
        ) : null
      })}
      {chairs.map((seat) => {
        const guest = guestAt.get(seat.id)
        const place = names.places.get(seat.id)
        const paint = guest?.colour == null ? { fill: "#e9e2d2", line: COLOURS.faint } : groupColour(guest.colour)
        const ring = stressed?.has(seat.id) ? COLOURS.selected : flagged.has(seat.id) ? COLOURS.wrong : null
        const who = guest?.shownName ?? words.t(seat.blocked ? "outOfUse" : "empty")
        return (
          // biome-ignore lint/a11y/useSemanticElements: SVG has no button
          <g
            key={seat.id}
            role="button"
            tabIndex={isOpen ? 0 : -1}
            data-seat={seat.id}
            data-person={guest?.id}
            textDecoration={guest?.attends === false ? "line-through" : undefined}
          >
            <title>{words.t("chair", { seat: words.seat(seat), who })}</title>
            <circle
              className="floor-ring"
              cx={seat.x * unit}
              cy={seat.y * unit}
              r={radius}
              fill={guest ? paint.fill : seat.blocked ? COLOURS.faint : "#ffffff"}
              stroke={ring ?? (guest ? paint.line : COLOURS.faint)}
              strokeWidth={ring ? 3 : 1}
              strokeDasharray={guest || ring ? undefined : "3 2"}
            />
            {showsMarks && radius >= MARKED_RADIUS && (seat.table || !place) ? (
              <Mark {...{ seat, guest, unit }} />
            ) : null}
            {place ? <Name place={place} unit={unit} size={names.size} /> : null}
          </g>
        )
      })}
    </>
  )
})
