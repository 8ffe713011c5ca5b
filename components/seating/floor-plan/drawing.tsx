"use client"

import { type ReactElement, useMemo } from "react"
import { matchesKey } from "@/lib/core/names/rules/search"
import { hasSeats, isTable } from "@/lib/core/venues/rules/floor-plan/objects"
import { findOverlapsOf } from "@/lib/core/venues/rules/floor-plan/overlaps"
import { cornersOf } from "@/lib/core/venues/rules/floor-plan/turn"
import type { FloorObject } from "@/lib/core/venues/schema/floor-plan"
import { groupedBy } from "@/lib/kernel/grouped"
import { Chairs, COLOURS } from "./chairs"
import { holderId } from "./holder"
import { ObjectShape } from "./object-shape"
import { reservedFor } from "./reserved"
import type { Floor } from "./use-floor"
import { PADDING, type Scale } from "./use-scale"
import { useFloorWords } from "./use-words"

type Props = { floor: Floor; scale: Scale; moved: FloorObject | null; showsMarks: boolean }

/** The seats of selected or found people, by their table or block. */
function useStressedSeats({ selection, query, guests, placeOf, chairOf }: Floor): Map<string, Set<string>> {
  return useMemo(() => {
    const wanted = query.trim()
    const people = [...guests.values()].filter(
      ({ id, searchKey }) =>
        (selection?.kind === "person" && selection.id === id) || (wanted.length > 1 && matchesKey(searchKey, wanted)),
    )
    const seatIds = [
      ...people.map(({ id }) => placeOf.get(id)?.seatId),
      selection?.kind === "chair" ? selection.id : "",
    ]
    const seats = seatIds.flatMap((id) => chairOf.get(id ?? "") ?? [])
    return new Map(
      Array.from(groupedBy(seats, holderId), ([holder, own]) => [holder, new Set(own.map(({ id }) => id))]),
    )
  }, [selection, query, guests, placeOf, chairOf])
}

/** The room with its objects, chairs and names. `moved` is drawn in place of the object with its id. */
export function Drawing({ floor, scale: { unit, names }, moved, showsMarks }: Props): ReactElement {
  const { geometry, description, objects, chairsOf, guestAt, selection, plan } = floor
  const words = useFloorWords()
  const { t } = words
  const stressed = useStressedSeats(floor)
  const flagged = useMemo(() => new Set(plan.findings.flatMap(({ seatIds }) => seatIds)), [plan.findings])
  const texts = useMemo(
    () =>
      new Map(
        objects.map((object) => {
          const chairs = chairsOf.get(object.id) ?? []
          const taken = chairs.filter(({ id }) => guestAt.has(id))
          const count = { taken: taken.length, chairs: chairs.length }
          const name = object.name || (isTable(object) ? reservedFor(floor.data.settings, plan.groups, object.id) : "")
          const isUnnamed = isTable(object) && taken.some(({ id }) => !names.places.has(id))
          const title = hasSeats(object)
            ? t("objectSeats", { name: words.object(object), ...count })
            : words.object(object)
          return [object.id, { title, caption: name || (isUnnamed ? t("taken", count) : "") }]
        }),
      ),
    [objects, chairsOf, guestAt, names, words, t, floor.data.settings, plan.groups],
  )
  const overlaps = moved ? findOverlapsOf(moved, objects) : floor.overlaps
  const selected = selection?.kind === "object" ? (moved ?? floor.objectOf.get(selection.id)) : undefined
  const corner = selected && floor.mayDraw && !hasSeats(selected) ? cornersOf(selected)[2] : undefined
  const { picture } = description.floorPlan
  const width = geometry.width * unit
  const height = geometry.height * unit
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no fieldset
    <svg
      role="group"
      aria-label={t("views.plan")}
      className="floor block select-none"
      width={width + 2 * PADDING}
      height={height + 2 * PADDING}
      viewBox={`${-PADDING} ${-PADDING} ${width + 2 * PADDING} ${height + 2 * PADDING}`}
    >
      {picture ? (
        <image
          href={`/api/floor-pictures/${picture.id}`}
          x={picture.x * unit}
          y={picture.y * unit}
          width={picture.width * unit}
          height={picture.height * unit}
          opacity={0.35}
          pointerEvents="none"
        />
      ) : null}
      <rect width={width} height={height} fill="none" stroke="#5b564d" strokeWidth={3} />
      {geometry.rowMarks.map(({ area, label, x, y }) =>
        unit < 11 || moved?.kind === "rows" ? null : (
          <text
            key={`${area} ${label}`}
            x={x * unit}
            y={y * unit}
            dy="0.35em"
            textAnchor="middle"
            fontSize={11}
            fill="#5b564d"
          >
            {label}
          </text>
        ),
      )}
      {objects.map((stored) => {
        const { id } = stored
        const object = moved?.id === id ? moved : stored
        const chairs = chairsOf.get(id)
        const { title = "", caption = "" } = texts.get(id) ?? {}
        const inward = (object.angle % 180 === 0 ? object.y < geometry.height / 2 : object.x < geometry.width / 2)
          ? 1
          : -1
        return (
          <g key={id} data-moved={object === stored ? undefined : ""}>
            <ObjectShape
              {...{ object, unit, title, caption, inward }}
              isSelected={selected?.id === id}
              overlaps={overlaps.has(id)}
            />
            {chairs ? (
              <g
                transform={
                  object === stored
                    ? undefined
                    : `translate(${(object.x - stored.x) * unit} ${(object.y - stored.y) * unit})`
                }
              >
                <Chairs
                  {...{ chairs, guestAt, unit, names, words, showsMarks, flagged }}
                  stressed={stressed.get(id)}
                  isOpen={selected?.id === id || stressed.has(id)}
                />
              </g>
            ) : null}
          </g>
        )
      })}
      {selected && corner ? (
        <rect
          data-corner={selected.id}
          x={corner.x * unit - 2}
          y={corner.y * unit - 2}
          width={12}
          height={12}
          fill="#ffffff"
          stroke={COLOURS.selected}
          strokeWidth={2}
          cursor="nwse-resize"
        />
      ) : null}
    </svg>
  )
}
