"use client"

import { useTranslations } from "next-intl"
import { SelectField, TextField } from "@/components/ui/field"
import { DayField } from "@/components/ui/when-field"
import { EVERY, type Every, MONTH_WEEKS, type Repeat, repeatFrom } from "@/lib/schedule/bookings/rules/repeat"
import { WEEKDAYS, weekdaysAsShown } from "@/lib/schedule/bookings/rules/weekdays"
import { MAX_OCCURRENCES } from "@/lib/schedule/bookings/schema"
import { useRepeatWords } from "./use-repeat-words"

/** A whole number within limits, or the old value when the text is invalid. */
const bounded = (text: string, least: number, most: number, before: number): number => {
  const number = Number(text)
  return Number.isInteger(number) && text.trim() !== "" ? Math.min(most, Math.max(least, number)) : before
}

/** A row of checkboxes, of which the last ticked one cannot be cleared. */
function OneOrMore<Value extends string | number>({
  legend,
  options,
  chosen,
  labelOf,
  onChange,
}: {
  legend: string
  options: readonly Value[]
  chosen: readonly Value[]
  labelOf: (option: Value) => string
  onChange: (next: Value[]) => void
}) {
  const toggle = (option: Value, on: boolean): void => {
    const next = options.filter((other) => (other === option ? on : chosen.includes(other)))
    if (next.length > 0) onChange(next)
  }
  return (
    <fieldset className="m-0 flex min-w-0 flex-wrap gap-x-3 gap-y-1 border-0 p-0 sm:col-span-3">
      <legend className="sr-only">{legend}</legend>
      {options.map((option) => (
        <label key={option} className="inline-flex min-h-7 items-center gap-1.5 text-[14px]">
          <input
            type="checkbox"
            className="h-4 w-4 accent-seal"
            checked={chosen.includes(option)}
            onChange={(event) => toggle(option, event.target.checked)}
          />
          {labelOf(option)}
        </label>
      ))}
    </fieldset>
  )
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
      {repeat?.every === "monthWeekday" ? (
        <>
          <SelectField
            label={t("repeat.weekday")}
            value={repeat.weekdays[0]}
            onChange={(event) => set({ weekdays: WEEKDAYS.filter((weekday) => weekday === event.target.value) })}
          >
            {weekdaysAsShown().map((weekday) => (
              <option key={weekday} value={weekday}>
                {t(`repeat.weekdays.${weekday}`)}
              </option>
            ))}
          </SelectField>
          <OneOrMore
            legend={t("repeat.whichWeek")}
            options={MONTH_WEEKS}
            chosen={repeat.weeks}
            labelOf={(nth) => (nth === -1 ? t("repeat.lastWeek") : t("repeat.nthWeek", { nth }))}
            onChange={(weeks) => set({ weeks })}
          />
        </>
      ) : null}
      {repeat?.every === "week" ? (
        <OneOrMore
          legend={t("repeat.onDays")}
          options={weekdaysAsShown()}
          chosen={repeat.weekdays}
          labelOf={(weekday) => t(`repeat.weekdays.${weekday}`)}
          onChange={(days) => set({ weekdays: WEEKDAYS.filter((weekday) => days.includes(weekday)) })}
        />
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
