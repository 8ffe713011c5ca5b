import { optionsFor } from "@/components/ui/field-group"
import { Choice, Line, Send } from "@/components/ui/link-fields"
import type { AttendanceSettings } from "@/lib/core/events/schema/attendance"
import type { LeaveDay } from "@/lib/core/presence/rules/scope"
import { dayLabel, instantOf, timeOf } from "@/lib/kernel/zoned"
import type { OwnWords } from "./own-words"
import { PostForm } from "./post-form"

type Props = {
  words: OwnWords
  link: string
  version: number
  zone: string
  days: readonly LeaveDay[]
  /** The choice asked for by a meeting's link. */
  chosen: string | undefined
  rules: Pick<AttendanceSettings, "leaveDays" | "leaveReasons">
}

/** 请假: from one meeting, for half a day, a day, or from the whole event. */
export function LeaveForm({ words: { t, locale }, link, version, zone, days, chosen, rules }: Props) {
  return (
    <PostForm link={link} name="leave" fields={{ version }}>
      <Choice name="scope" label={t("leave.scope")} value={chosen ?? ""}>
        <option value="" disabled>
          {t("leave.choose")}
        </option>
        {days.map(({ day, choices }) => (
          <optgroup key={day} label={dayLabel(instantOf(day, "12:00", zone) ?? new Date(day), zone, locale)}>
            {choices.map(({ value, part, title, startsAt }) => (
              <option key={value} value={value}>
                {part === "meeting" ? `${timeOf(startsAt, zone)} ${title}` : part === "event" ? "" : t(`leave.${part}`)}
              </option>
            ))}
          </optgroup>
        ))}
        <option value="event">{t("leave.event")}</option>
      </Choice>
      {rules.leaveReasons.length === 0 ? (
        <Line name="reason" label={t("receipt.reason")} value="" required max={500} />
      ) : (
        <Choice name="reason" label={t("receipt.reason")} value="">
          <option value="" disabled>
            {t("leave.choose")}
          </option>
          {optionsFor(rules.leaveReasons, (reason) => reason)}
        </Choice>
      )}
      {rules.leaveDays > 0 ? (
        <p className="mt-0 mb-2 text-[0.85em] text-ink-2">{t("leave.deadline", { days: rules.leaveDays })}</p>
      ) : null}
      <Send>{t("receipt.send")}</Send>
    </PostForm>
  )
}
