"use client"

import { useLocale, useTranslations } from "next-intl"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, type Interval } from "@/lib/kernel/interval"
import { dayLabel, periodLabel, spanLabel } from "@/lib/kernel/zoned"
import { minutesWorked } from "@/lib/session/shifts/rules/conflicts"
import type { Engagement, RotaShift } from "@/lib/session/shifts/schema"
import type { RotaPage } from "@/lib/session/shifts/schema/page"

type RotaWords = {
  readonly nameOf: (id: string) => string
  readonly hours: (span: Interval) => string
  readonly period: (span: Interval) => string
  /** The post with its day and hours. */
  readonly shiftName: (shift: RotaShift) => string
  readonly cause: (engagement: Engagement) => string
  readonly hoursWorked: (id: string) => number
  /** The shifts under the name of the day on which they begin. */
  readonly byDay: (shifts: readonly RotaShift[]) => Map<string, RotaShift[]>
}

/** Words the rota in the reader's language and the event's zone. */
export function useRotaWords({ zone, people, facts }: RotaPage): RotaWords {
  const t = useTranslations("shifts")
  const locale = useLocale()
  const period = ({ from, to }: Interval): string => periodLabel(fromMinutes(from), fromMinutes(to), zone, locale)
  return {
    nameOf: (id) => people.find((person) => person.id === id)?.name ?? "",
    hours: ({ from, to }) => spanLabel(fromMinutes(from), fromMinutes(to), zone, locale),
    period,
    shiftName: (shift) => `${shift.post} ${period(shift)}`,
    cause: ({ kind, title }) => t(`why.${kind}`, { title: title || "none" }),
    hoursWorked: (id) => Math.round(minutesWorked(facts, id) / 6) / 10,
    byDay: (shifts) => groupedBy(shifts, ({ from }) => dayLabel(fromMinutes(from), zone, locale)),
  }
}
