"use client"

import { useTranslations } from "next-intl"
import { type Repeat, repeatOfRule } from "@/lib/schedule/bookings/rules/repeat"
import { oftenWords } from "@/lib/schedule/bookings/rules/repeat-words"

/** Describes a repetition: "每 2 周的周二、周四，共 10 次". Other rules are shown as they are. */
export function useRepeatWords(): (repeat: Repeat | string) => string {
  const t = useTranslations("bookings")
  return (given) => {
    const repeat = typeof given === "string" ? repeatOfRule(given) : given
    if (!repeat) return String(given)
    const { end } = repeat
    const often = oftenWords(repeat, t)
    if (end.by === "never") return t("repeat.endless", { often })
    return end.by === "day"
      ? t("repeat.untilDay", { often, day: end.day })
      : t("repeat.countTimes", { often, count: end.count })
  }
}
