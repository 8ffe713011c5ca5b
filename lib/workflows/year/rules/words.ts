import type { Say } from "next-intl"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, shortDay } from "@/lib/kernel/zoned"
import { lawOrigin, lawTopicOf } from "../data/law"
import type { Line, StandingLine } from "../schema"
import { monthOfDay, type Period, periodOfLine, yearOfDay } from "./periods"
import type { Warning } from "./warnings"

export type YearWords = { readonly t: Say<"year">; readonly locale: Locale }

const noon = (day: string): Date => new Date(`${day}T12:00:00Z`)
const dayWords = (day: string, { locale }: YearWords): string => shortDay(noon(day), "UTC", locale)

/** 2027年, 第一季度, 3月, 3月1日–3月7日, 3月5日 周五. */
export function periodWords({ span, from, until }: Period, words: YearWords): string {
  const { t, locale } = words
  if (span === "year") return t("yearName", { year: String(yearOfDay(from)) })
  if (span === "quarter") return t("quarterName", { quarter: String(Math.ceil(monthOfDay(from) / 3)) })
  if (span === "month") return new Intl.DateTimeFormat(locale, { month: "short", timeZone: "UTC" }).format(noon(from))
  return from === until ? dayLabel(noon(from), "UTC", locale) : `${dayWords(from, words)}–${dayWords(until, words)}`
}

export const whenWords = (line: Pick<StandingLine, "span" | "shownDay" | "days">, words: YearWords): string =>
  line.span === "year" ? words.t("wholeYear") : periodWords(periodOfLine(line), words)

/** What a line is called: the title of its meeting, once it has one. */
export const titleOf = ({ title, kind, made, state }: StandingLine): string =>
  (kind !== "topic" && made?.what !== "item" && state !== "calledOff" && made?.title) || title

/** The article that asks for a line; "" for any other. */
export function basisWords({ origin }: Pick<Line, "origin">, { t }: YearWords): string {
  const key = origin === lawOrigin("session") ? "session" : lawTopicOf(origin)?.key
  return key ? t(`law.${key}.basis`) : ""
}

export function warningWords(warning: Warning, words: YearWords): string {
  const { t, locale } = words
  switch (warning.code) {
    case "dayOff":
      return t("warnings.dayOff", { day: dayWords(warning.day, words), holiday: warning.holiday || "none" })
    case "leaderBusy":
      return warning.names.length > 0
        ? t("warnings.leaderBusy", { names: listed(warning.names, locale) })
        : t("warnings.someoneBusy")
    case "sameTime":
      return t("warnings.sameTime", { title: warning.title })
    case "noticeLate":
      return t("warnings.noticeLate", { day: dayWords(warning.day, words) })
    case "outsideLaw":
      return t("warnings.outsideLaw", { from: warning.from, until: warning.until })
  }
}
