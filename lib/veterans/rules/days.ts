import { dayAfter, daysBetween } from "@/lib/kernel/when/days"
import type { Round } from "../schema/round"

/** "08:30" → 510. */
export const minutesOf = (time: string): number => Number(time.slice(0, -3)) * 60 + Number(time.slice(-2))

/** The present, as an ISO day and the minutes since its midnight. */
export type Present = { readonly today: string; readonly minute: number }

/**
 * The days on which stops can still be planned. Days off, and a today whose hours have begun, are used only when the round has no
 * other days.
 */
export function daysToPlan(round: Round, { today, minute }: Present, works: (day: string) => boolean): string[] {
  const coming = Array.from({ length: daysBetween(round.fromDay, round.untilDay) + 1 }, (_, count) =>
    dayAfter(round.fromDay, count),
  ).filter((day) => day >= today)
  const orAll = (some: string[], all: string[]): string[] => (some.length > 0 ? some : all)
  const working = round.everyDay ? coming : orAll(coming.filter(works), coming)
  return orAll(
    working.filter((day) => day > today || minute < round.startMinute),
    working,
  )
}
