import type { Translator } from "next-intl"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { fromMinutes, type Interval } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, momentLabel, spanLabel, type Zone } from "@/lib/kernel/zoned"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"

export type NeighbourWords = {
  t: Translator<"neighbours">
  locale: Locale
  zone: Zone
  /** The name of our office. */
  office: string
  when: (time: Interval) => string
  moment: (at: Date) => string
}

/** The words of this request's language, with times in the office's zone. */
export async function neighbourWords(): Promise<NeighbourWords> {
  const [locale, { zone, name }] = await Promise.all([currentLocale(), officeSettingsOf()])
  return {
    t: wordsFor(locale, "neighbours"),
    locale,
    zone,
    office: name,
    when: ({ from, to }) =>
      `${dayLabel(fromMinutes(from), zone, locale)} ${spanLabel(fromMinutes(from), fromMinutes(to), zone, locale)}`,
    moment: (at) => momentLabel(at, zone, locale),
  }
}
