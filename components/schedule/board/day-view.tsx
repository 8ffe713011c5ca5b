"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { ofDay } from "./board-geometry"
import { DayCalendar } from "./calendar/day-calendar"
import { DayBoard } from "./day-board"
import { DayList } from "./day-list"
import type { Scene } from "./scene"

/** One day of the schedule as a calendar or a timeline, or on a narrow screen as a list. */
export function DayView({ scene }: { scene: Scene }): ReactNode {
  const t = useTranslations("schedule")
  const { plan, today } = scene
  if (!scene.narrow) return scene.layout === "calendar" ? <DayCalendar scene={scene} /> : <DayBoard scene={scene} />
  if (ofDay(plan.meetings, today.from, today.to).length > 0) return <DayList scene={scene} />
  return <p className="mt-0 text-ink-2 text-sm">{t("board.empty")}</p>
}
