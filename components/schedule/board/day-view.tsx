"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { ofDay } from "./board-geometry"
import { DayCalendar } from "./calendar/day-calendar"
import { TrackLegend } from "./calendar/track-legend"
import { DayBoard } from "./day-board"
import { DayList } from "./day-list"
import type { Scene } from "./scene"

/** One day of the schedule as a calendar or a timeline, or on a narrow screen as a list. */
export function DayView({ scene }: { scene: Scene }): ReactNode {
  const t = useTranslations("schedule")
  const { plan, today } = scene
  const meetings = ofDay(plan.meetings, today.from, today.to)
  if (!scene.narrow && scene.layout === "calendar") return <DayCalendar scene={scene} />
  if (!scene.narrow)
    return (
      <div className="grid grid-cols-1 gap-2">
        <DayBoard scene={scene} />
        <TrackLegend colours={scene.trackColours} sessions={meetings} />
      </div>
    )
  if (meetings.length > 0) return <DayList scene={scene} />
  return <p className="mt-0 text-ink-2 text-sm">{t("board.empty")}</p>
}
