"use client"

import { type RefObject, useLayoutEffect, useMemo, useState } from "react"
import { type NamePlace, placeNames } from "@/lib/core/venues/rules/floor-plan/name-places"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { Floor } from "./use-floor"

/** Pixels around the walls. Names may use them. */
export const PADDING = 14
/** Sizes of names in pixels, of which the largest that fits is used. */
const NAME_SIZES = [13, 12, 11]
export const LINE_HEIGHT = 1.12
/** Pixels per seat unit. Below the first no name can fit. */
const UNIT = { named: 9, largest: 110, largestFitted: 44 }
const ZOOM_STEP = 1.25

type Names = { readonly places: ReadonlyMap<string, NamePlace>; readonly size: number }

/** Measures text in the element's font, in multiples of the font size. */
function measurer(element: Element): (text: string) => number {
  const context = document.createElement("canvas").getContext("2d")
  if (context) context.font = `100px ${getComputedStyle(element).fontFamily}`
  const known = new Map<string, number>()
  return (text) => {
    const width = known.get(text) ?? (context ? context.measureText(text).width / 100 : text.length)
    known.set(text, width)
    return width
  }
}

function fitNames(
  geometry: HallGeometry,
  names: ReadonlyMap<string, string>,
  unit: number,
  measure: (text: string) => number,
): Names {
  let best: Names = { places: new Map(), size: 11 }
  for (const size of unit < UNIT.named ? [] : names.size > 200 ? NAME_SIZES.slice(-1) : NAME_SIZES) {
    const type = { widthOf: (text: string) => (measure(text) * size) / unit, lineHeight: (size * LINE_HEIGHT) / unit }
    const places = placeNames(geometry, names, type, PADDING / unit)
    if (places.size > best.places.size) best = { places, size }
    if (places.size === names.size) break
  }
  return best
}

/** The pixels per seat unit at which the room is drawn in `box`, and the names that fit at that scale. `unit` is 0 until the box is measured. */
export function useScale(
  box: RefObject<HTMLElement | null>,
  { geometry, guestAt }: Pick<Floor, "geometry" | "guestAt">,
) {
  const [frame, setFrame] = useState<{ width: number; height: number; measure: (text: string) => number } | null>(null)
  const [zoomed, setZoomed] = useState<number | null>(null)
  useLayoutEffect(() => {
    const element = box.current
    if (!element) return
    const read = (): void =>
      setFrame({ width: element.offsetWidth, height: element.offsetHeight, measure: measurer(element) })
    const observer = new ResizeObserver(read)
    observer.observe(element)
    document.fonts.addEventListener("loadingdone", read)
    return () => {
      observer.disconnect()
      document.fonts.removeEventListener("loadingdone", read)
    }
  }, [box])
  const room = (pixels: number): number => Math.max(1, pixels - 2 * PADDING - 2)
  const fitted = frame
    ? Math.min(UNIT.largestFitted, room(frame.width) / geometry.width, room(frame.height) / geometry.height)
    : 0
  const unit = Math.max(fitted, zoomed ?? 0)
  const wanted = useMemo(
    () => new Map(Array.from(guestAt, ([seatId, guest]) => [seatId, guest?.shownName ?? ""])),
    [guestAt],
  )
  const names = useMemo(
    () => fitNames(geometry, wanted, unit, frame?.measure ?? (() => 0)),
    [geometry, wanted, unit, frame],
  )
  return {
    unit,
    names,
    isFitted: unit === fitted,
    hidesNames: frame !== null && names.places.size < wanted.size,
    zoom: (steps: number): void => setZoomed(Math.min(UNIT.largest, unit * ZOOM_STEP ** steps)),
    fit: (): void => setZoomed(null),
    /** Zooms in just far enough for every name. */
    showNames: (): void => {
      let larger = unit * 1.1
      while (
        frame &&
        larger < UNIT.largest &&
        fitNames(geometry, wanted, larger, frame.measure).places.size < wanted.size
      )
        larger *= 1.12
      setZoomed(larger)
    },
  }
}
export type Scale = ReturnType<typeof useScale>
