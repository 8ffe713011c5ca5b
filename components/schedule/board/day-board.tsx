"use client"

import { useTranslations } from "next-intl"
import { Fragment, type RefObject, useLayoutEffect, useMemo, useRef } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { traitsOf } from "@/lib/core/events/rules/assembly"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { dayWindow, lanesOf, ofDay, outsideHoldsOf, timelineScale } from "./board-geometry"
import { BoardRow, type Row, type Sheet } from "./board-row"
import { HandGhost } from "./hand/hand-ghost"
import type { Scene } from "./scene"
import { useMarks } from "./use-marks"

/** Height of a lane and width of the names, in pixels. */
const LANE = 54
const NAMES = 176
/** Room for the label of the hour before the first meeting, in pixels. */
const MARGIN = 28

/** An event without office hours opens each day at its first meeting if the last does not fit. Later edits do not scroll. */
function useInitialScroll(
  meetings: readonly { from: number; to: number }[],
  sheet: Sheet,
): RefObject<HTMLElement | null> {
  const board = useRef<HTMLElement>(null)
  const openedDay = useRef<number | null>(null)
  const { keepsOfficeHours } = traitsOf(useAssembly())
  useLayoutEffect(() => {
    if (keepsOfficeHours || !board.current || openedDay.current === sheet.dayFrom) return
    openedDay.current = sheet.dayFrom
    if (meetings.length === 0) return
    const left = (Math.min(...meetings.map(({ from }) => from)) - sheet.from) * sheet.scale
    const right = (Math.max(...meetings.map(({ to }) => to)) - sheet.from) * sheet.scale
    board.current.scrollLeft = NAMES + right > board.current.clientWidth ? left - MARGIN : 0
  }, [keepsOfficeHours, meetings, sheet])
  return board
}

/**
 * One day as a timeline: rooms as rows, time from left to right, conflicts hatched. Only renders: dragging is handled by hand/, which
 * reads the scale from the sheet.
 */
export function DayBoard({ scene }: { scene: Scene }) {
  const t = useTranslations("board")
  const { plan, venues, today } = scene
  const meetings = useMemo(() => ofDay(plan.meetings, today.from, today.to), [plan.meetings, today])
  const sheet = useMemo<Sheet>(
    () => ({
      ...dayWindow(meetings, today.from, today.to),
      dayFrom: today.from,
      scale: timelineScale(meetings),
      names: NAMES,
      lane: LANE,
    }),
    [meetings, today],
  )
  const rows = useMemo(() => {
    const rowOf = (room: Row["room"]): Row => ({
      room,
      ...lanesOf(meetings.filter((meeting) => (room ? roomIdsOf(meeting).includes(room.id) : meeting.roomId === null))),
      outside: room ? outsideHoldsOf(plan, room.id, today) : [],
    })
    return [
      ...venues.map((venue) => ({ venue, rows: venue.rooms.map(rowOf) })),
      { venue: null, rows: meetings.some((meeting) => meeting.roomId === null) ? [rowOf(null)] : [] },
    ]
  }, [venues, meetings, plan, today])
  const marksOf = useMarks(scene)
  const board = useInitialScroll(meetings, sheet)
  const hours: number[] = []
  for (let minute = sheet.from; minute <= sheet.to; minute += 60) hours.push(minute)
  const first = venues[0]?.id ?? ""
  return (
    <section
      ref={board}
      aria-label={t("label", { day: today.label })}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard
      tabIndex={0}
      data-board="timeline"
      className="board-box overflow-auto rounded-lg border border-line bg-white"
    >
      <div
        data-sheet
        data-from={sheet.from}
        data-scale={sheet.scale}
        data-names={NAMES}
        data-lane={LANE}
        className="relative"
        style={{ width: NAMES + (sheet.to - sheet.from) * sheet.scale + 16 }}
      >
        <div className="sticky top-0 z-30 flex border-line border-b bg-paper-2 text-[13px] text-ink-2">
          <div
            className="sticky left-0 z-20 flex-none border-line border-r bg-paper-2 px-3 py-1.5"
            style={{ width: NAMES }}
          >
            {t("room")}
          </div>
          <div className="relative flex-1" style={{ height: 32 }}>
            {hours.map((minute) => (
              <span
                key={minute}
                className="absolute top-1.5"
                style={{
                  left: (minute - sheet.from) * sheet.scale,
                  transform: minute === sheet.from ? undefined : "translateX(-50%)",
                }}
              >
                {scene.timeAt(minute)}
              </span>
            ))}
          </div>
        </div>
        {rows.map(({ venue, rows: ofVenue }) => (
          <Fragment key={venue?.id ?? ""}>
            {venue && ofVenue.length > 0 ? (
              <div className="border-line border-b bg-paper-2 text-[13px] text-ink-2">
                <span className="sticky left-0 inline-block px-3 py-0.5">
                  {venue.name}
                  {plan.travel[`${first}>${venue.id}`] && venue.id !== first
                    ? ` · ${t("way", { venue: venues[0]?.name ?? "", minutes: plan.travel[`${first}>${venue.id}`] ?? 0 })}`
                    : ""}
                </span>
              </div>
            ) : null}
            {ofVenue.map((row) => (
              <BoardRow key={row.room?.id ?? ""} row={row} sheet={sheet} scene={scene} marksOf={marksOf} />
            ))}
          </Fragment>
        ))}
        <HandGhost scene={scene} />
      </div>
    </section>
  )
}
