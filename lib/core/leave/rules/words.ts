import type { Translator } from "next-intl"
import { type PartScope, partOfSpan } from "@/lib/core/presence/rules/scope"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, dayOf, timeOf, type Zone } from "@/lib/kernel/zoned"

/** "第二次全体会议", "1月13日 周三 上午", "1月13日 周三 09:00–1月14日 周四 18:00": what the leave is for. */
export function leaveWords(
  leave: PartScope,
  title: string,
  t: Translator<"notices">,
  zone: Zone,
  locale: Locale,
): string {
  if (leave.meetingId !== null) return title
  const day = dayLabel(leave.from, zone, locale)
  const part = partOfSpan(leave.from, leave.to, dayOf(leave.from, zone), zone)
  if (part) return t(`leave.${part}`, { day })
  return `${day} ${timeOf(leave.from, zone)}–${dayLabel(leave.to, zone, locale)} ${timeOf(leave.to, zone)}`
}
