import type { Say } from "next-intl"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime, type Zone } from "@/lib/kernel/zoned"
import type { CellLight, ReadinessRow } from "./board"

export const rowTitle = ({ meetings }: ReadinessRow, t: Say<"readiness">): string =>
  meetings.length > 1 ? t("parallel", { count: meetings.length }) : (meetings[0]?.title ?? t("wholeEvent"))

export const rowTime = ({ meetings: [first] }: ReadinessRow, zone: Zone, locale: Locale): string =>
  first ? dayAndTime(fromMinutes(first.from), zone, locale) : ""

/** Signs that need no colour. */
export const LIGHT_SIGNS: Readonly<Record<CellLight, string>> = {
  red: "●",
  amber: "▲",
  pending: "○",
  waived: "※",
  green: "✓",
  none: "—",
}
export const CELL_LIGHTS = Object.keys(LIGHT_SIGNS) as CellLight[]
