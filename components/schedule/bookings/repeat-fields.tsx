"use client"

import { useTranslations } from "next-intl"
import { SelectField, TextField } from "@/components/ui/field"
import { DayField } from "@/components/ui/when-field"
import { EVERY, type Every, isFourthAndLast, type Repeat, repeatFrom } from "@/lib/schedule/bookings/rules/repeat"
import { WEEKDAYS, type Weekday, weekdaysAsShown } from "@/lib/schedule/bookings/rules/weekdays"
import { MAX_OCCURRENCES } from "@/lib/schedule/bookings/schema"
import { useRepeatWords } from "./use-repeat-words"

/** A whole number within limits, or the old value when the text is invalid. */
const bounded = (text: string, least: number, most: number, before: number): number => {
  const number = Number(text)
  return Number.isInteger(number) && text.trim() !== "" ? Math.min(most, Math.max(least, number)) : before
}

/** The repetition of a booking as simple choices, with a description below. Null = once. */
export function RepeatFields({
  day,
  repeat,
  most = MAX_OCCURRENCES,
  mustRepeat = false,
  endlessHint,
  onChange,
}: {
  /** The first day, which determines the default weekday and day of the month. */
  day: string
  repeat: Repeat | null
  most?: number
  mustRepeat?: boolean
  /** Offers "No end", and says what that means. */
  endlessHint?: string
  onChange: (next: Repeat | null) => void
}) {
  const t = useTranslations("bookings")
  const words = useRepeatWords()
  const set = (change: Partial<Repeat>) => repeat && onChange({ ...repeat, ...change })
  const ends: Repeat["end"][] = [{ by: "count", count: 10 }, { by: "day", day }, { by: "never" }]
  const choose = (every: string) =>
    onChange(every === "" ? null : { ...repeatFrom(every as Every, day), ...(repeat ? { end: repeat.end } : {}) })
  const toggle = (weekday: Weekday, on: boolean) => {
    if (!repeat) return
    const next = on ? [...repeat.weekdays, weekday] : repeat.weekdays.filter((other) => other !== weekday)
    if (next.length > 0) set({ weekdays: WEEKDAYS.filter((code) => next.includes(code)) })
  }
  return (
    <fieldset className="m-0 grid gap-3 border-0 p-0 sm:grid-cols-3">
      <legend className="sr-only">{t("repeat.title")}</legend>
      <SelectField
        label={t("repeat.title")}
        value={repeat?.every ?? ""}
        onChange={(event) => choose(event.target.value)}
      >
        {mustRepeat ? null : <option value="">{t("repeat.once")}</option>}
        {EVERY.map((every) => (
          <option key={every} value={every}>
            {t(`repeat.every.${every}`)}
          </option>
        ))}
      </SelectField>
      {repeat && repeat.every !== "workday" ? (
        <TextField
          label={t(`repeat.interval.${repeat.every}`)}
          type="number"
          min={1}
          max={99}
          value={repeat.interval}
          onChange={(event) => set({ interval: bounded(event.target.value, 1, 99, repeat.interval) })}
        />
      ) : null}
      {repeat ? (
        <SelectField
          label={t("repeat.end")}
          value={repeat.end.by}
          onChange={(event) => set({ end: ends.find(({ by }) => by === event.target.value) ?? repeat.end })}
        >
          <option value="count">{t("repeat.byCount")}</option>
          <option value="day">{t("repeat.byDay")}</option>
          {endlessHint ? <option value="never">{t("repeat.never")}</option> : null}
        </SelectField>
      ) : null}
      {repeat?.end.by === "count" ? (
        <TextField
          label={t("repeat.count")}
          type="number"
          min={1}
          max={most}
          value={repeat.end.count}
          onChange={(event) => set({ end: { by: "count", count: bounded(event.target.value, 1, most, 1) } })}
        />
      ) : null}
      {repeat?.end.by === "day" ? (
        <DayField
          label={t("repeat.day")}
          min={day}
          value={repeat.end.day}
          onChange={(value) => value && set({ end: { by: "day", day: value } })}
        />
      ) : null}
      {repeat?.every === "monthWeekday" && isFourthAndLast(day) ? (
        <SelectField
          label={t("repeat.whichWeek")}
          value={repeat.nth}
          onChange={(event) => set({ nth: Number(event.target.value) })}
        >
          <option value={4}>{t("repeat.fourthWeek")}</option>
          <option value={-1}>{t("repeat.lastWeek")}</option>
        </SelectField>
      ) : null}
      {repeat?.every === "week" ? (
        <fieldset className="m-0 flex min-w-0 flex-wrap gap-x-3 gap-y-1 border-0 p-0 sm:col-span-3">
          <legend className="sr-only">{t("repeat.onDays")}</legend>
          {weekdaysAsShown().map((weekday) => (
            <label key={weekday} className="inline-flex min-h-7 items-center gap-1.5 text-[14px]">
              <input
                type="checkbox"
                className="h-4 w-4 accent-seal"
                checked={repeat.weekdays.includes(weekday)}
                onChange={(event) => toggle(weekday, event.target.checked)}
              />
              {t(`repeat.weekdays.${weekday}`)}
            </label>
          ))}
        </fieldset>
      ) : null}
      {repeat ? (
        <p className="m-0 text-[14px] sm:col-span-3">
          <span className="text-ink-2">{t("repeat.said")}</span> <strong>{words(repeat)}</strong>
          {repeat.end.by === "never" ? <span className="block text-ink-2 text-sm">{endlessHint}</span> : null}
          {repeat.every === "monthDay" && repeat.monthDay > 28 ? (
            <span className="block text-[13px] text-ink-2">{t("repeat.shortMonths", { day: repeat.monthDay })}</span>
          ) : null}
        </p>
      ) : null}
    </fieldset>
  )
}
