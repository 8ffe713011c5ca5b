"use client"

import { useTranslations } from "next-intl"
import { type KeyboardEvent, type ReactNode, useMemo, useRef, useState } from "react"
import { SeatMap } from "@/components/seating/seat-map/seat-map"
import { Button } from "@/components/ui/button"
import { EmptyState, Panel } from "@/components/ui/panel"
import { Segmented } from "@/components/ui/segmented"
import { moveFixture, placeDoor, placeFixture } from "@/lib/core/venues/rules/edit/fixtures"
import { placeSeat } from "@/lib/core/venues/rules/edit/placing"
import { removeSeats } from "@/lib/core/venues/rules/edit/seats"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { isDrawable } from "@/lib/core/venues/rules/hall-check"
import type { HallView } from "@/lib/core/venues/rules/view"
import type { HallDescription, HallGeometry } from "@/lib/core/venues/schema"
import { FixtureTools, PlacingTools, type Tool } from "./fixture-tools"
import { freshKey } from "./new-hall"
import { RowCounts } from "./row-counts"
import { SeatTools } from "./seat-tools"
import { type ChosenSeats, useChosenSeats } from "./use-chosen-seats"
import { usePointing } from "./use-pointing"

const ZOOMS = ["100", "160", "250"] as const
type Change = (next: HallDescription, tag?: string) => void

type History = { undo: () => void; redo: () => void; canUndo: boolean; canRedo: boolean }
type Zoom = (typeof ZOOMS)[number]

/** The drawing of the edited hall. Seats are selected by click, rectangle or keys; fixtures are added and moved. */
export function HallDrawing({
  description,
  capacity,
  history,
  onChange,
}: {
  description: HallDescription
  capacity: number
  history: History
  onChange: Change
}) {
  const t = useTranslations("venues")
  const [view, setView] = useState<HallView>("hall")
  const [zoom, setZoom] = useState<Zoom>("100")
  const [tool, setTool] = useState<Tool>("choose")
  const [fixture, setFixture] = useState(-1)
  const geometry = useMemo(() => (isDrawable(description) ? hallGeometry(description) : null), [description])
  const seats = useChosenSeats(geometry)
  const stageSeats = geometry?.seats.filter((seat) => seat.area === "stage").length ?? 0
  const usable = geometry?.seats.filter((seat) => seat.area !== "stage" && !seat.blocked).length ?? 0

  const act = (next: HallDescription, words: string) => {
    onChange(next)
    seats.say(words)
  }
  return (
    <Panel
      title={t("hall.preview")}
      aside={t("hall.counts", { stage: stageSeats, seats: usable })}
      actions={
        <Segmented
          label={t("hall.view")}
          value={view}
          onChange={setView}
          options={[
            { value: "hall", label: t("hall.views.hall") },
            { value: "stage", label: t("hall.views.stage") },
          ]}
        />
      }
    >
      <DrawingBar {...{ history, tool, zoom }} onTool={setTool} onZoom={setZoom}>
        {geometry && usable !== capacity ? (
          <span className="text-amber">▲ {t("hall.capacityDiffers", { seats: usable, capacity })}</span>
        ) : null}
      </DrawingBar>
      {geometry ? (
        <>
          <SeatTools
            description={description}
            geometry={geometry}
            selected={seats.selected}
            onChange={act}
            onChoose={(ids) => seats.choose(ids, false)}
          />
          <WorkingMap
            {...{ geometry, description, view, zoom, tool, seats, fixture, history }}
            onFixture={setFixture}
            onChange={act}
          />
          <RowCounts geometry={geometry} />
          <FixtureTools
            description={description}
            geometry={geometry}
            chosen={fixture}
            onChoose={setFixture}
            onChange={act}
          />
        </>
      ) : (
        <EmptyState title={t("hall.notDrawn")} />
      )}
      <output aria-live="polite" className="sr-only">
        {seats.said}
      </output>
      <p className="m-0 border-line-2 border-t px-4 py-2 text-[13px] text-ink-2">{t("edit.help")}</p>
    </Panel>
  )
}

/** Above the drawing: undo and redo, what a click adds, and zoom. */
function DrawingBar({
  history,
  tool,
  zoom,
  onTool,
  onZoom,
  children,
}: {
  history: History
  tool: Tool
  zoom: Zoom
  onTool: (tool: Tool) => void
  onZoom: (zoom: Zoom) => void
  children: ReactNode
}) {
  const t = useTranslations("venues")
  return (
    <div className="flex flex-wrap items-center gap-2 border-line-2 border-b px-4 py-2 text-[14px]">
      <Button size="sm" disabled={!history.canUndo} onClick={history.undo}>
        ↶ {t("edit.undo")}
      </Button>
      <Button size="sm" disabled={!history.canRedo} onClick={history.redo}>
        ↷ {t("edit.redo")}
      </Button>
      <PlacingTools tool={tool} onChange={onTool} />
      <Segmented
        label={t("edit.zoom")}
        value={zoom}
        onChange={onZoom}
        options={ZOOMS.map((value) => ({ value, label: `${value}%` }))}
      />
      {children}
    </div>
  )
}

/** The interactive hall: select seats, add and drag fixtures. */
function WorkingMap({
  geometry,
  description,
  view,
  zoom,
  tool,
  seats,
  fixture,
  history,
  onFixture,
  onChange,
}: {
  geometry: HallGeometry
  description: HallDescription
  view: HallView
  zoom: Zoom
  tool: Tool
  seats: ChosenSeats
  fixture: number
  history: History
  onFixture: (index: number) => void
  onChange: (next: HallDescription, words: string) => void
}) {
  const t = useTranslations("venues")
  const { chosen, selected, choose, chooseNone } = seats
  const shift = useRef(false)
  const pointing = usePointing({
    geometry,
    view,
    onFrame: choose,
    onFixture,
    onMove: (index, by) => onChange(moveFixture(description, index, by), t("edit.moved")),
    onGround: (point) => {
      if (tool === "choose") return chooseNone()
      if (tool === "seat") onChange(placeSeat(description, point, freshKey), t("edit.seatPut"))
      else if (tool === "door") onChange(placeDoor(description, t("edit.door"), point), t("edit.doorPut"))
      else {
        onChange(
          placeFixture(description, { kind: tool, name: "" }, point),
          t("edit.fixturePut", { kind: t(`fixtures.${tool}`) }),
        )
      }
    },
  })
  const onKeyDownCapture = (event: KeyboardEvent) => {
    shift.current = event.shiftKey
    if (!(event.target instanceof SVGElement)) return
    if (event.key === "Delete" || event.key === "Backspace") {
      if (selected.length === 0) return
      event.preventDefault()
      onChange(removeSeats(description, chosen), t("edit.removed", { count: selected.length }))
      chooseNone()
    } else if (event.key === "Escape") chooseNone()
    else if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "z") {
      event.preventDefault()
      if (event.shiftKey) history.redo()
      else history.undo()
    }
  }

  return (
    <div className="relative overflow-auto p-3" style={{ maxHeight: "70vh" }} onKeyDownCapture={onKeyDownCapture}>
      <div className="select-none" style={{ minWidth: Math.min(geometry.width * 16, 640), width: `${zoom}%` }}>
        <SeatMap
          geometry={geometry}
          view={view}
          title={t("hall.preview")}
          seats={seats.looks}
          multiple
          chosenFixture={fixture}
          onPick={(id, event) => {
            if (!pointing.wasDrag()) choose([id], event.shiftKey || event.ctrlKey || chosen.has(id))
          }}
          onActive={(id) => {
            if (shift.current) seats.add(id)
          }}
          onSeatPointer={pointing.onPointer}
        />
      </div>
      {pointing.frame ? (
        <div
          aria-hidden="true"
          className="pointer-events-none fixed border border-blue bg-[rgba(230,238,245,0.4)]"
          style={pointing.frame}
        />
      ) : null}
    </div>
  )
}
