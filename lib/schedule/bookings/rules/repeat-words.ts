import type { Translator } from "next-intl"
import type { Repeat } from "./repeat"

/** How often something repeats, without its end: "每 2 周的周二、周四". */
export function oftenWords({ every, interval, weekdays, weeks, monthDay }: Repeat, t: Translator<"bookings">): string {
  const nths = weeks.map((nth) => (nth === -1 ? t("repeat.last") : t("repeat.nth", { nth })))
  const last = nths.pop() ?? ""
  return t(`repeat.words.${every}`, {
    interval,
    days: weekdays.map((day) => t(`repeat.weekdays.${day}`)).join(t("repeat.comma")),
    nth: nths.length > 0 ? t("repeat.severalWeeks", { others: nths.join(t("repeat.comma")), last }) : last,
    day: monthDay,
  })
}
