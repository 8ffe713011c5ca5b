"use client"

import { memo, type ReactNode } from "react"
import { px, py } from "@/components/seating/seat-map/scale"
import type { Seat } from "@/lib/core/venues/schema"
import type { PlanDifference } from "@/lib/seating/rules/plan-differences"
import { type HandStore, useHandState } from "./hand-store"
import { type Frame, MARK_COLOURS, SeatFrame } from "./seat-frame"

/** With more differences than this, only selected people get an arrow, the others a frame. */
const ARROWS = 60

/** The differences from the compared version. `unit`: drawing units per pixel. */
export const DifferenceMarks = memo(function DifferenceMarks({
  store,
  differences,
  known,
  unit,
}: {
  store: HandStore
  differences: readonly PlanDifference[]
  known: ReadonlyMap<string, Seat>
  unit: number
}) {
  const few = differences.length <= ARROWS
  const chosen = useHandState(store, (hand) => (few ? null : hand.chosen))
  return differences.map((difference) => (
    <Shift
      key={difference.participationId}
      one={difference}
      known={known}
      line={(pixels) => pixels * unit}
      arrow={few || (chosen?.has(difference.after ?? "") ?? false)}
    />
  ))
})

/** The change of one person: the old seat with an arrow from it; a ring for new people, a cross for people who left. */
function Shift({
  one,
  known,
  line,
  arrow,
}: {
  one: PlanDifference
  known: ReadonlyMap<string, Seat>
  line: (pixels: number) => number
  arrow: boolean
}): ReactNode {
  const before = known.get(one.before ?? "")
  const after = known.get(one.after ?? "")
  const ghost: Frame = { colour: MARK_COLOURS.blue, width: line(1.2), dash: "2 2", out: 1.5 }
  if (before && after && !arrow)
    return <SeatFrame seat={after} look={{ ...ghost, dash: undefined, width: line(1.8) }} />
  if (before && after) {
    const x1 = px(before.x)
    const y1 = py(before.y)
    const x2 = px(after.x)
    const y2 = py(after.y)
    const length = Math.hypot(x2 - x1, y2 - y1) || 1
    const ux = (x2 - x1) / length
    const uy = (y2 - y1) / length
    const head = Math.min(9, length / 3)
    const bx = x2 - ux * head
    const by = y2 - uy * head
    return (
      <>
        <SeatFrame seat={before} look={ghost} />
        <path
          d={`M${x1} ${y1}L${bx} ${by}`}
          stroke={MARK_COLOURS.blue}
          strokeWidth={line(1.4)}
          opacity="0.75"
          fill="none"
        />
        <path
          d={`M${x2} ${y2}L${bx - uy * head * 0.45} ${by + ux * head * 0.45}L${bx + uy * head * 0.45} ${by - ux * head * 0.45}Z`}
          fill={MARK_COLOURS.blue}
        />
      </>
    )
  }
  if (after) return <SeatFrame seat={after} look={{ colour: MARK_COLOURS.pine, width: line(2.4), out: 1.5 }} />
  if (!before) return null
  const x = px(before.x)
  const y = py(before.y)
  return (
    <>
      <SeatFrame seat={before} look={{ ...ghost, colour: MARK_COLOURS.seal }} />
      <path d={`M${x - 7} ${y - 7}l14 14m0 -14l-14 14`} stroke={MARK_COLOURS.seal} strokeWidth={line(1.4)} />
    </>
  )
}
