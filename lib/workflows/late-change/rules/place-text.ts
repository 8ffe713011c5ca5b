import { fromMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, spanLabel, type Zone } from "@/lib/kernel/zoned"
import type { PlaceOf } from "../schema/lines"

/** "1月13日 周三 08:30–10:30 大礼堂". `noTime`: the words for a meeting without a time. */
export function placeText({ from, to, room }: PlaceOf, zone: Zone, locale: Locale, noTime: string): string {
  if (from === null || to === null) return [noTime, room].filter(Boolean).join(" ")
  const start = fromMinutes(from)
  const end = fromMinutes(to)
  return [dayLabel(start, zone, locale), spanLabel(start, end, zone, locale), room].filter(Boolean).join(" ")
}
