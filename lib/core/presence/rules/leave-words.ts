import type { Translator } from "next-intl"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, dayOf, spanLabel, timeOf, type Zone } from "@/lib/kernel/zoned"
import { type PartScope, partOfSpan } from "./scope"

/** "第二次全体会议", "1月13日 周三全天", "1月13日 周三 09:00–1月14日 周四 18:00": what the leave is for. */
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
  if ([leave.from, leave.to].every((instant) => timeOf(instant, zone) === "00:00"))
    return t("leave.days", { first: day, last: dayLabel(new Date(+leave.to - 1), zone, locale) })
  return `${day} ${spanLabel(leave.from, leave.to, zone, locale)}`
}
