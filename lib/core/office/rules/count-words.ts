import type { Translator } from "next-intl"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { fullDayLabel } from "@/lib/kernel/zoned"
import type { CountStep } from "../schema/period"

/** A step in counting a period, as a sentence. */
export function countStepText(t: Translator<"office">, step: CountStep, locale: Locale): string {
  if (step.step === "provisional") return t("count.provisional", { years: listed(step.years.map(String), locale) })
  const label = (day: string): string => fullDayLabel(new Date(day), "UTC", locale)
  const day = label(step.day)
  switch (step.step) {
    case "start":
      return t("count.start", { from: label(step.from), day })
    case "holiday":
      return t(step.from === step.day ? "count.dayOff" : "count.daysOff", {
        from: label(step.from),
        day,
        name: step.name || t("count.off"),
      })
    case "worked":
      return t("count.worked", { day })
    case "moved":
      return t("count.moved", { from: label(step.from), day, name: step.name || t("count.off") })
    default:
      return t(`count.${step.step}`, { amount: step.amount, day })
  }
}
