"use client"

import { useLocale, useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { Provisional } from "@/components/ui/provisional"
import { DayField, TimeField } from "@/components/ui/when-field"
import { ZonedTimeField } from "@/components/ui/zoned-time-field"
import { leadDeadline, leadYears } from "@/lib/core/events/rules/lead-time"
import { bareTime, formTime } from "@/lib/kernel/clock-change"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { leadTimeOf, MOST_LEAD, type SpokenLead, spokenLead } from "@/lib/session/tasks/rules/lead"
import { dueText } from "@/lib/session/tasks/rules/task"
import type { TaskRecord } from "@/lib/session/tasks/schema"
import { TASK_STAGES, USUAL_DUE_TIME } from "@/lib/session/tasks/schema/choices"
import type { TaskScene } from "./types"

const COUNTINGS = ["date", "days", "hours", "minutes"] as const
type Counting = (typeof COUNTINGS)[number]

/** What these fields send besides the meeting: a day and a time, or an amount. A finished task has no `counting`. */
export type TypedDeadline = {
  stage: SpokenLead["stage"]
  counting?: Counting
  /** "A" or "B" for a time that the clocks repeat. */
  repetition?: string
  day?: string
  time?: string
  startTime?: string
  amount?: number
}

/** The meeting of a task, and its deadline as a date or as a lead time, of which the date is shown while it is typed. */
export function DeadlineFields({
  scene: { zone, meetings, leadGround },
  given,
  children,
}: {
  scene: TaskScene
  given: TaskRecord
  /** Further optional fields of the form. */
  children: ReactNode
}) {
  const t = useTranslations("tasks")
  const locale = useLocale()
  const done = given.status === "DONE"
  const first = done ? null : spokenLead(given)
  const [meetingId, setMeetingId] = useState(given.meetingId ?? "")
  const [stage, setStage] = useState(first?.stage ?? given.stage)
  const [chosen, setChosen] = useState<Counting>(first?.unit ?? "date")
  const [amount, setAmount] = useState(String(first?.amount ?? 1))
  const countings = COUNTINGS.filter((way) => way !== "days" || stage !== "during")
  const unit = countings.includes(chosen) ? chosen : "hours"
  const lead = unit === "date" || amount === "" ? null : leadTimeOf({ stage, unit, amount: Number(amount) })
  const counted = lead && leadDeadline({ ...lead, meetingId: meetingId || null }, leadGround)
  const due = given.dueAt ? new Date(given.dueAt) : null
  const [day, setDay] = useState(due ? dayOf(due, zone) : "")
  const [time, setTime] = useState(due ? formTime(due, zone) : USUAL_DUE_TIME)
  const [startTime, setStartTime] = useState(given.startsAt ? timeOf(new Date(given.startsAt), zone) : "")
  const offered = meetings.filter(({ id, cancelled }) => !cancelled || id === given.meetingId)
  return (
    <>
      <FieldGroup least={230}>
        <SelectField
          name="meetingId"
          label={t("fields.meeting")}
          value={meetingId}
          onChange={({ target }) => setMeetingId(target.value)}
        >
          <option value="">{t("wholeEvent")}</option>
          {namedOptions(offered.map(({ id, title }) => ({ id, name: title })))}
        </SelectField>
        {unit === "date" ? (
          <>
            <DayField name="day" label={t("fields.dueDay")} value={day} onChange={setDay} />
            <ZonedTimeField
              name="time"
              day={day}
              zone={zone}
              label={t("fields.dueTime")}
              value={time}
              onChange={setTime}
            />
            <input type="hidden" name="repetition" value={time.slice(bareTime(time).length)} />
          </>
        ) : (
          <TextField
            name="amount"
            type="number"
            required
            min={unit === "days" ? 1 : 0}
            max={MOST_LEAD[unit]}
            label={t("leadTime.amount", { stage, unit })}
            hint={
              lead && (
                <>
                  {counted
                    ? t("leadTime.gives", { due: dueText({ dueAt: counted.toISOString() }, zone, locale) })
                    : t("leadTime.untimed")}
                  <Provisional years={leadYears({ ...lead, meetingId: meetingId || null }, leadGround)} />
                </>
              )
            }
            value={amount}
            onChange={({ target }) => setAmount(target.value)}
          />
        )}
        <TimeField name="startTime" label={t("fields.startTime")} value={startTime} onChange={setStartTime} />
      </FieldGroup>
      <MoreFields>
        <FieldGroup least={230}>
          <SelectField
            name="stage"
            label={t("fields.stage")}
            value={stage}
            onChange={({ target }) => setStage(target.value as typeof stage)}
          >
            {optionsFor(TASK_STAGES, (value) => t(`stages.${value}`))}
          </SelectField>
          {done ? null : (
            <SelectField
              name="counting"
              label={t("leadTime.counting")}
              value={unit}
              onChange={({ target }) => setChosen(target.value as Counting)}
            >
              {optionsFor(countings, (value) => t(`leadTime.countings.${value}`))}
            </SelectField>
          )}
        </FieldGroup>
        {children}
      </MoreFields>
    </>
  )
}
