"use client"

import { useMemo, useState } from "react"
import {
  type CalendarColumn,
  type CalendarSession,
  MOST_COLUMNS,
  neededColumns,
  offeredColumns,
} from "@/lib/core/meetings/rules/calendar-layout"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { isPause } from "@/lib/core/meetings/schema/kinds"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import { type BoardDay, ofDay, type ScheduledMeeting } from "../board-geometry"
import type { Layout, Scene } from "../scene"

type DaySession = CalendarSession & { title: string; meeting: ScheduledMeeting }

export const sessionsOf = ({ meetings }: ConflictPlan, day: BoardDay): DaySession[] =>
  ofDay(meetings, day.from, day.to).map((meeting) => {
    const { id, title, from, to } = meeting
    return { id, title, from, to, roomIds: roomIdsOf(meeting), isPause: isPause(meeting), meeting }
  })

/** The columns of the day. A room keeps its column when its last session is dragged away, so that nothing jumps. */
export function useColumns(scene: Scene): { columns: CalendarColumn[]; addColumn: (roomId: string) => void } {
  const { plan, venues, days, today, editable } = scene
  const [added, setAdded] = useState<readonly string[]>([])
  const [kept, keep] = useState({ iso: today.iso, columns: [] as readonly CalendarColumn[] })
  const { roomIds, needed, ofEvent } = useMemo(() => {
    const ids = venues.flatMap(({ rooms }) => rooms.map(({ id }) => id))
    const neededOn = (day: BoardDay): CalendarColumn[] => neededColumns(sessionsOf(plan, day), ids)
    return { roomIds: ids, needed: neededOn(today), ofEvent: days.flatMap(neededOn) }
  }, [plan, venues, days, today])
  const before = kept.iso === today.iso ? kept.columns : []
  const used = [...new Set([...before, ...needed])]
  if (kept.iso !== today.iso || used.length > before.length) keep({ iso: today.iso, columns: used })
  const columns = editable || used.length === 0 ? offeredColumns([...used, ...added], ofEvent, roomIds) : needed
  return { columns, addColumn: (roomId) => setAdded((ids) => [...ids, roomId]) }
}

export function usualLayout(plan: ConflictPlan, day: BoardDay): Layout {
  const roomIds = plan.rooms.map(({ id }) => id)
  return neededColumns(sessionsOf(plan, day), roomIds).length > MOST_COLUMNS ? "timeline" : "calendar"
}
