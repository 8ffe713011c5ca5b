"use client"

import { type KeyboardEvent, type ReactElement, type ReactNode, useEffect, useLayoutEffect, useRef } from "react"
import { Button } from "@/components/ui/button"
import { boxAround, cornersOf, type Rectangle } from "@/lib/core/venues/rules/floor-plan/turn"
import { Drawing } from "./drawing"
import { pickSeat } from "./pick-seat"
import { SelectionBar } from "./selection-bar"
import type { Commands } from "./use-commands"
import type { Floor } from "./use-floor"
import { useObjectDrag } from "./use-object-drag"
import { PADDING, useScale } from "./use-scale"
import { useFloorWords } from "./use-words"

type Props = { floor: Floor; commands: Commands; showsMarks: boolean; tools: ReactNode }

/** Pixels between a selected thing and its bar, in which names stay readable. */
const BAR_GAP = 26

/** What is selected, if it is in the room. */
function selectedShape({ selection, objectOf, chairOf, placeOf }: Floor): Rectangle | undefined {
  if (!selection) return undefined
  if (selection.kind === "object") {
    const object = objectOf.get(selection.id)
    return object?.kind === "round" ? { ...object, angle: 0 } : object
  }
  const seat = chairOf.get(selection.kind === "chair" ? selection.id : (placeOf.get(selection.id)?.seatId ?? ""))
  return seat && { x: seat.x, y: seat.y, width: 1, height: 1 }
}

/** Puts the bar under the selection, or above it near the bottom, and within the visible part of the room. */
function placeBar(bar: HTMLElement, box: HTMLElement, shape: Rectangle | undefined, unit: number): void {
  const frame = box.getBoundingClientRect()
  const room = box.querySelector("svg")?.getBoundingClientRect() ?? frame
  const { left, right, top, bottom } = boxAround(shape ? cornersOf(shape) : [])
  const middle = shape ? room.left - frame.left + PADDING + ((left + right) / 2) * unit : frame.width / 2
  const below = shape ? room.top - frame.top + PADDING + bottom * unit + BAR_GAP : frame.height
  const above = shape ? below - (bottom - top) * unit - 2 * BAR_GAP - bar.offsetHeight : frame.height
  const within = (value: number, most: number): string => `${Math.max(4, Math.min(most - 4, value))}px`
  bar.style.left = within(middle - bar.offsetWidth / 2, frame.width - bar.offsetWidth)
  bar.style.top = within(below + bar.offsetHeight > frame.height ? above : below, frame.height - bar.offsetHeight)
}

/** The drawing of the room, with zoom and the bar of whatever is selected. */
export function PlanView({ floor, commands, showsMarks, tools }: Props): ReactElement {
  const { t } = useFloorWords()
  const box = useRef<HTMLDivElement>(null)
  const bar = useRef<HTMLDivElement>(null)
  const scale = useScale(box, floor)
  const { moved, nudge, drop } = useObjectDrag(box, floor, scale.unit)
  const { selection, select, objectOf, mayDraw } = floor
  const followSelection = (): void => {
    if (bar.current && box.current) placeBar(bar.current, box.current, selectedShape(floor), scale.unit)
  }
  useLayoutEffect(followSelection)
  useEffect(() => {
    const kind = { object: "object", person: "person", chair: "seat" }[selection?.kind ?? "object"]
    const element = selection && box.current?.querySelector<SVGElement>(`[data-${kind}="${CSS.escape(selection.id)}"]`)
    element?.scrollIntoView({ block: "nearest", inline: "nearest" })
  }, [selection])
  const pick = (target: EventTarget): void => {
    const element = target instanceof Element ? target.closest("[data-object], [data-seat], [data-corner]") : null
    const id = element?.getAttribute("data-object") ?? element?.getAttribute("data-corner")
    const seatId = element?.getAttribute("data-seat")
    if (seatId) pickSeat(floor, commands, seatId)
    else select(id ? { kind: "object", id } : null)
  }
  const onKey = (event: KeyboardEvent): void => {
    const object = objectOf.get(event.target instanceof Element ? (event.target.getAttribute("data-object") ?? "") : "")
    const key = event.key.toLowerCase()
    const hasControl = event.ctrlKey || event.metaKey
    if (key === "enter" || key === " ") {
      pick(event.target)
      requestAnimationFrame(() => key === "enter" && bar.current?.querySelector<HTMLElement>("input, button")?.focus())
    } else if (!object || !mayDraw || event.altKey) return
    else if (key === "r" && !hasControl) commands.rotate(object, event.shiftKey ? -15 : 15)
    else if (key === "d" && hasControl) commands.copy(object)
    else if (key === "delete" || key === "backspace") commands.remove(object)
    else if (nudge(object, event)) select({ kind: "object", id: object.id })
    else return
    event.preventDefault()
  }
  return (
    <>
      <div
        className="relative"
        style={{ height: "max(420px, calc(100vh - var(--floor-top, 170px) - var(--review-bar, 0px)))" }}
      >
        {/* biome-ignore lint/a11y/noStaticElementInteractions: it handles the events of the buttons in the drawing */}
        <div
          ref={box}
          data-scrolls
          className="flex h-full overflow-auto"
          onScroll={followSelection}
          onClick={({ target }) => pick(target)}
          onKeyDown={onKey}
          onKeyUp={({ key }) => key.startsWith("Arrow") && drop()}
          onBlur={({ currentTarget }) => !currentTarget.style.userSelect && drop()}
        >
          <div className="m-auto">{scale.unit > 0 ? <Drawing {...{ floor, scale, moved, showsMarks }} /> : null}</div>
        </div>
        {moved ? null : <SelectionBar ref={bar} className="absolute" {...{ floor, commands }} />}
      </div>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line-2 border-t px-3 py-1">
        {tools}
        <span className="ml-auto flex flex-wrap items-center gap-1">
          {scale.hidesNames ? (
            <Button size="sm" tone="quiet" onClick={scale.showNames}>
              {t("zoom.names")}
            </Button>
          ) : null}
          <Button size="sm" aria-label={t("zoom.out")} disabled={scale.isFitted} onClick={() => scale.zoom(-1)}>
            −
          </Button>
          <Button size="sm" disabled={scale.isFitted} onClick={scale.fit}>
            {t("zoom.fit")}
          </Button>
          <Button size="sm" aria-label={t("zoom.in")} onClick={() => scale.zoom(1)}>
            +
          </Button>
        </span>
      </div>
    </>
  )
}
