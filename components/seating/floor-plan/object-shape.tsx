"use client"

import { memo, type ReactElement } from "react"
import { CHAIR_REACH, isTable } from "@/lib/core/venues/rules/floor-plan/objects"
import type { FloorObject } from "@/lib/core/venues/schema/floor-plan"
import { COLOURS } from "./chairs"

type Props = {
  object: FloorObject
  unit: number
  /** For screen readers. */
  title: string
  /** The lines under a table's number, or the name of anything else. */
  caption: string
  isSelected: boolean
  overlaps: boolean
  /** The way from a door into the room, in y or x. */
  inward: number
}

const FILLS: Partial<Record<FloorObject["kind"], string>> = {
  stage: "#ece7dc",
  pillar: COLOURS.faint,
  area: "transparent",
  rows: "transparent",
  door: "#ffffff",
}

/** Breaks a caption at spaces into lines of about so many letters. */
function wrapped(text: string, letters: number): string[] {
  const lines: string[] = []
  for (const word of text.split(" ")) {
    const last = lines.at(-1)
    if (last !== undefined && last.length + word.length < letters) lines[lines.length - 1] = `${last} ${word}`
    else lines.push(word)
  }
  return lines
}

function Caption({
  object,
  unit,
  caption,
  inward,
}: Pick<Props, "object" | "unit" | "caption" | "inward">): ReactElement {
  const { kind, label, angle, width, height } = object
  if (kind === "door") {
    const isUpright = angle % 180 !== 0
    return (
      <text
        transform={isUpright ? `translate(${inward * 12} 0) rotate(-90)` : `translate(0 ${inward * 12})`}
        dy="0.35em"
        fontSize={12}
        fill="#2f6b4f"
      >
        {caption}
      </text>
    )
  }
  if (kind === "rows")
    return (
      <text y={(-height / 2 - 0.7) * unit} fontSize={12} fill={COLOURS.ink}>
        {caption}
      </text>
    )
  const isLong = kind === "long" || kind === "oneSided"
  const numberSize = label === "" ? 0 : Math.max(10, Math.min(22, unit * 0.9))
  const size = isTable(object) ? 11 : 14
  const across = (kind === "round" ? width - 2 * CHAIR_REACH : angle % 180 === 90 ? height : width) * unit
  const isInLine = isLong && angle % 180 === 0
  const lines = caption === "" || unit < 11 || isInLine ? [] : wrapped(caption, Math.max(8, across / (size * 0.52)))
  const top = -(numberSize + lines.length * size * 1.1) / 2
  return (
    <text fill={COLOURS.ink}>
      <tspan x={0} y={top + numberSize * 0.86} fontSize={numberSize} fontWeight={700}>
        {label}
      </tspan>
      {isInLine && caption !== "" ? (
        <tspan fontSize={12} dx={8}>
          {caption}
        </tspan>
      ) : null}
      {lines.map((line, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: lines have no identity but their place
        <tspan key={at} x={0} y={top + numberSize + (at * 1.1 + 0.9) * size} fontSize={size}>
          {line}
        </tspan>
      ))}
    </text>
  )
}

/** A table, a block's frame or an item, without chairs. */
export const ObjectShape = memo(function ObjectShape(props: Props): ReactElement {
  const { object, unit, title, isSelected, overlaps } = props
  const { id, kind, x, y, angle } = object
  const grown = kind === "rows" ? 0.9 : 0
  const width = (object.width + grown - (kind === "round" ? 2 * CHAIR_REACH : 0)) * unit
  const height = (object.height + grown - (isTable(object) ? 2 * CHAIR_REACH : 0)) * unit
  const isStressed = isSelected || overlaps
  const paint = {
    className: "floor-ring",
    fill: overlaps && kind !== "pillar" ? "#f7e9e6" : (FILLS[kind] ?? COLOURS.paper),
    stroke: overlaps
      ? COLOURS.wrong
      : isSelected
        ? COLOURS.selected
        : kind === "door"
          ? "none"
          : isTable(object)
            ? COLOURS.line
            : COLOURS.faint,
    strokeWidth: isStressed ? 2.5 : 1,
    strokeDasharray: overlaps || kind === "area" || kind === "rows" ? "6 4" : undefined,
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button
    <g
      role="button"
      tabIndex={0}
      aria-pressed={isSelected}
      data-object={id}
      data-table={isTable(object) ? id : undefined}
      transform={`translate(${x * unit} ${y * unit})`}
      textAnchor="middle"
    >
      <title>{title}</title>
      {kind === "round" ? (
        <circle r={width / 2} {...paint} />
      ) : (
        <rect
          x={-width / 2}
          y={-height / 2}
          width={width}
          height={height}
          rx={kind === "pillar" ? 0 : 4}
          transform={`rotate(${angle})`}
          {...paint}
        />
      )}
      <Caption {...props} />
    </g>
  )
})
