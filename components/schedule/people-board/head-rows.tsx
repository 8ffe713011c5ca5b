"use client"

import { useTranslations } from "next-intl"
import { useMemo } from "react"
import { classNames } from "@/components/ui/class-names"
import { availability, runsOf } from "@/lib/schedule/conflicts/rules/finder/availability"
import type { Stretch } from "@/lib/schedule/conflicts/rules/finder/day-grades"
import type { Finder } from "@/lib/schedule/conflicts/rules/finder/finder"
import type { RoomNature } from "@/lib/schedule/conflicts/rules/finder/room-nature"
import { HATCH, ROW } from "./measures"
import type { Axis } from "./time-axis"

const QUARTER = 15
const BARS = 30
/** Narrower periods are shown, but cannot be clicked. */
const TARGET = 24

const nameClass = "sticky left-0 z-20 shrink-0 truncate border-line border-r bg-paper-2 px-2 text-[13px]"

type Props = {
  finder: Finder
  axis: Axis
  /** Width of the column with names. */
  names: number
  stretches: readonly Stretch[]
  rooms: readonly RoomNature[]
  clock: (minutes: number) => string
  onStretch: ((stretch: Stretch) => void) | null
}

/** The fixed rows on top: the hours, the number of free required people per quarter of an hour, and suitable rooms. */
export function HeadRows(props: Props) {
  const t = useTranslations("finder.people")
  const { finder, axis, names, rooms, clock } = props
  return (
    <div
      className="sticky top-0 z-20 border-line border-b bg-paper-2"
      style={{ width: names + axis.width, minWidth: "100%" }}
    >
      <HourRow axis={axis} names={names} clock={clock} />
      <div className="flex" style={{ height: BARS + 6 }}>
        <div className={nameClass} style={{ width: names, lineHeight: `${BARS + 6}px` }}>
          {t("free", { count: finder.ask.required.length })}
        </div>
        <div className="relative bg-white" style={{ width: axis.width }}>
          <FreeBars finder={finder} axis={axis} clock={clock} />
          <Stretches {...props} />
        </div>
      </div>
      {rooms.map(({ room, times }) => (
        <div key={room.id} className="flex border-line-2 border-t" style={{ height: ROW - 6 }}>
          <div className={nameClass} style={{ width: names, lineHeight: `${ROW - 7}px` }}>
            {room.name} <span className="text-ink-2">{t("seats", { seats: room.capacity })}</span>
          </div>
          <div className="relative bg-white" style={{ width: axis.width }}>
            {times.holders.flatMap((holder, index) =>
              axis.pieces(times.from[index] as number, times.to[index] as number).map(({ left, width }) => (
                <span
                  key={`${holder.title}${times.from[index]}-${left}`}
                  title={`${clock(holder.heldFrom)}–${clock(holder.heldTo)} ${holder.title || t("taken")}`}
                  className="absolute truncate rounded-sm bg-paper-3 px-1 text-[11px] text-ink-2 leading-4"
                  style={{ left, width: Math.max(2, width), top: 3, height: ROW - 13, backgroundImage: HATCH.outside }}
                >
                  {holder.title || t("taken")}
                </span>
              )),
            )}
          </div>
        </div>
      ))}
    </div>
  )
}

function HourRow({ axis, names, clock }: Pick<Props, "axis" | "names" | "clock">) {
  const t = useTranslations("finder.people")
  const step = axis.scale > 0.6 ? 60 : 240
  const marks = axis.days.flatMap((day) =>
    Array.from({ length: Math.ceil((day.to - day.from) / step) }, (_, i) => ({
      at: day.from + i * step,
      left: day.left + i * step * axis.scale,
    })),
  )
  return (
    <div className="flex text-[12px] text-ink-2" style={{ height: axis.days.length > 1 ? 40 : 22 }}>
      <div className={nameClass} style={{ width: names }}>
        {t("who")}
      </div>
      <div className="relative" style={{ width: axis.width }}>
        {axis.days.length > 1
          ? axis.days.map((day) => (
              <span key={day.iso} className="absolute top-0 font-medium text-ink" style={{ left: day.left + 2 }}>
                {day.label}
              </span>
            ))
          : null}
        {marks.map(({ at, left }) => (
          <span key={at} className="absolute bottom-0" style={{ left: left + 2 }}>
            {clock(at)}
          </span>
        ))}
      </div>
    </div>
  )
}

/** The number of free required people per quarter of an hour. */
function FreeBars({ finder, axis, clock }: Pick<Props, "finder" | "axis" | "clock">) {
  const t = useTranslations("finder.people")
  const total = finder.ask.required.length
  const runs = useMemo(
    () => axis.days.flatMap((day) => runsOf(availability(finder, day.from, day.to, QUARTER), day.from, QUARTER)),
    [axis, finder],
  )
  return runs.flatMap((run) => {
    const words = t("freeAt", { from: clock(run.from), to: clock(run.to), free: run.free, count: total })
    return axis.pieces(run.from, run.to).map(({ left, width }) => (
      <span
        key={`${run.from}${left}`}
        title={words}
        className={classNames("absolute bottom-0", run.free === total ? "bg-pine-soft" : "bg-paper-3")}
        style={{ left, width, height: total === 0 ? 0 : Math.max(2, (BARS * run.free) / total) }}
      >
        <span className="sr-only">{words}</span>
        {run.free < total && width > 34 ? (
          <span aria-hidden="true" className="absolute bottom-0 left-1 text-[11px] text-ink-2 leading-4">
            {run.free}
          </span>
        ) : null}
      </span>
    ))
  })
}

/** The periods in which all required people are free, as buttons. */
function Stretches({ finder, axis, stretches, clock, onStretch }: Props) {
  const t = useTranslations("finder.people")
  return stretches.flatMap((stretch, index) => {
    const until = stretch.latest + finder.ask.minutes
    const span = { from: clock(stretch.from), to: clock(until) }
    const words = t("stretch", span)
    const className = classNames(
      "absolute truncate rounded-sm border px-1 text-left text-[12px] leading-5",
      stretch.best.grade === "good" ? "border-pine bg-pine-soft text-pine" : "border-amber bg-amber-soft text-amber",
    )
    const pieces = axis.pieces(stretch.from, Math.min(until, stretches[index + 1]?.from ?? until))
    return pieces.map(({ left, width }) => {
      // Shortened to the available width. The button has the full text as its label.
      const shown = width > 136 ? words : width > 54 ? span.from : ""
      const style = { left, width: Math.max(14, width - 1), top: 6, height: 26 }
      return onStretch && width > TARGET ? (
        <button
          key={`${stretch.from}${left}`}
          type="button"
          aria-label={t("choose", span)}
          title={words}
          className={className}
          style={style}
          onClick={() => onStretch(stretch)}
        >
          ✓ {shown}
        </button>
      ) : (
        <span key={`${stretch.from}${left}`} title={words} className={className} style={style}>
          ✓ {shown}
        </span>
      )
    })
  })
}
