"use client"

import { useTranslations } from "next-intl"
import type { ComponentProps } from "react"
import { bareTime, resolveLocalTime } from "@/lib/kernel/clock-change"
import type { Zone } from "@/lib/kernel/zoned"
import { SelectField } from "./field"
import { TimeField } from "./when-field"

type Props = Omit<ComponentProps<typeof TimeField>, "value" | "onChange"> & {
  day: string
  zone: Zone
  /** As `formTime` writes it. */
  value: string
  onChange: (value: string) => void
}

/** A time on a known day. It reports a time that the clocks skip, and asks which one is meant when they repeat it. */
export function ZonedTimeField({ day, zone, value, className, error, ...field }: Props) {
  const t = useTranslations("shell.when")
  const time = bareTime(value)
  const resolved = resolveLocalTime(day, time, zone)
  const problem = resolved.ok ? null : resolved.refusal
  return (
    <div className={className} style={{ minWidth: 0 }}>
      <TimeField
        {...field}
        value={time}
        error={problem?.code === "no_such_time" ? t("skipped", { time, next: problem.next }) : error}
      />
      {problem?.code === "time_repeated" ? (
        <SelectField
          className="mt-2"
          label={t("repeated.label", { time })}
          required
          value={value.slice(time.length)}
          onChange={({ target }) => field.onChange(time + target.value)}
        >
          <option value="">{t("repeated.choose")}</option>
          <option value="A">{t("repeated.first")}</option>
          <option value="B">{t("repeated.second")}</option>
        </SelectField>
      ) : null}
    </div>
  )
}
