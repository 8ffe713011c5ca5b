"use client"

import { useTranslations } from "next-intl"
import { type FormEvent, type ReactElement, useEffect, useState } from "react"
import { choicesOf } from "@/components/schedule/bookings/choices"
import { RepeatFields } from "@/components/schedule/bookings/repeat-fields"
import { Button, LinkButton } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { MoreFields } from "@/components/ui/more-fields"
import { Callout, Panel } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import { ZonedTimeField } from "@/components/ui/zoned-time-field"
import { isEarlierTime } from "@/lib/kernel/clock-change"
import { officeZone } from "@/lib/kernel/office-profile"
import { pick } from "@/lib/kernel/pick"
import { hasNoEnd } from "@/lib/session/series/rules/open-end"
import { MOST_SERIES_DATES } from "@/lib/session/series/schema"
import type { FormChoices } from "@/lib/workflows/small-meetings/queries/choices"
import type { FormStart } from "@/lib/workflows/small-meetings/queries/start"
import { findUnmovedTimes } from "@/lib/workflows/small-meetings/rules/note-times"
import type { MeetingForm as Values } from "@/lib/workflows/small-meetings/schema"
import { previewMeetingAction } from "../actions"
import { ScopeChoice } from "../scope-choice"
import { SeriesProgress } from "../series-progress"
import { DatesPanel } from "./dates-panel"
import { type FieldErrors, GroupError, useFieldErrors } from "./field-errors"
import { NoticeFields } from "./more-fields"
import { OnlineFields } from "./online-fields"
import { PeopleField } from "./people-field"
import { ReviewDialog } from "./review-dialog"
import { RoomField } from "./room-field"
import { type ChangeForm, useKeptForm } from "./use-kept-form"
import { usePreview } from "./use-preview"
import { type EditedSeries, type Repeating, useRepeat } from "./use-repeat"
import { useSaving } from "./use-saving"

const PREVIEWED = [
  "owners",
  "bodyId",
  "personIds",
  "names",
  "places",
  "answers",
  "without",
  "parts",
  "asListed",
  "pastedFirst",
  "lastOrder",
  "agenda",
  "wholeMeeting",
  "onlineIds",
  "day",
  "from",
  "to",
  "endDay",
  "roomId",
] as const

type WhenProps = { form: Values; errors: FieldErrors; dayOff: boolean; change: ChangeForm }

function WhatAndWhen({ form, errors, dayOff, change }: WhenProps) {
  const t = useTranslations("smallMeetings.form")
  const field = (name: "title" | "day" | "from" | "to" | "endDay") => ({
    label: t(name),
    value: form[name],
    error: errors[name],
    onChange: (value: string) => change({ [name]: value }),
  })
  const endsEarlier = form.from !== "" && form.to !== "" && !isEarlierTime(form.from, form.to)
  return (
    <div className="grid grid-cols-2 gap-3 sm:grid-cols-[1.4fr_1fr_1fr]">
      <TextField
        {...field("title")}
        onChange={({ target }) => change({ title: target.value })}
        className="col-span-full"
        required
        maxLength={120}
        autoFocus={form.title === ""}
      />
      <DayField
        {...field("day")}
        endField="endDay"
        className="col-span-full sm:col-span-1"
        required
        autoFocus={form.title !== "" && form.day === ""}
        hint={dayOff ? `▲ ${t("dayOff")}` : undefined}
      />
      <ZonedTimeField day={form.day} zone={officeZone()} {...field("from")} endField="to" isDaytime required />
      <ZonedTimeField
        day={form.endDay || form.day}
        zone={officeZone()}
        {...field("to")}
        name="to"
        start={form.endDay > form.day ? undefined : form.from}
        required
      />
      {endsEarlier || form.endDay !== "" ? (
        <DayField {...field("endDay")} name="endDay" className="col-span-full" hint={t("endDayHint")} />
      ) : null}
    </div>
  )
}

type Props = {
  start: FormStart
  choices: FormChoices
  /** The meeting that is corrected. `isOut`: people have had its notice. */
  corrects?: { meetingId: string; revision: number; isOut: boolean; settledSeats: number; series?: EditedSeries }
}

const hasSeats = ({ assignsSeats, roomId }: Values): boolean => assignsSeats !== false && roomId !== ""

/** What saving does to the seats. */
function SaveHint({
  corrects,
  changesRoom,
  form,
  isBooking,
}: Pick<Props, "corrects"> & { changesRoom: boolean; form: Values; isBooking: boolean }): ReactElement {
  const t = useTranslations("smallMeetings.form")
  const count = corrects?.settledSeats ?? 0
  const reseats = changesRoom && count > 0 && hasSeats(form)
  const forEdit = !hasSeats(form) ? "plainHint" : count > 0 ? "settledHint" : "correctHint"
  return (
    <span aria-live="polite" className={`text-[14px] ${reseats ? "text-amber" : "text-ink-2"}`}>
      {reseats ? `▲ ${t("reseatHint", { count })}` : t(corrects ? forEdit : isBooking ? "bookHint" : "makeHint")}
    </span>
  )
}

type RepeatProps = { day: string; repeating: Repeating; isEdit: boolean; isBooking: boolean }

function RepeatChoice({ day, repeating, isEdit, isBooking }: RepeatProps): ReactElement {
  const t = useTranslations("smallMeetings.form")
  return (
    <div className="mt-3">
      <RepeatFields
        day={day}
        repeat={repeating.repeat}
        most={MOST_SERIES_DATES}
        endlessHint={t(isBooking ? "endlessBooking" : "endless", { most: MOST_SERIES_DATES })}
        mustRepeat={isEdit}
        onChange={repeating.setRepeat}
      />
    </div>
  )
}

function ScopePanel({ scope, setScope }: Repeating): ReactElement {
  const t = useTranslations("smallMeetings.form")
  return (
    <Panel padded>
      <ScopeChoice scope={scope} onChange={setScope} />
      {scope === "one" ? null : <p className="m-0 mt-1 text-[13px] text-ink-2">{t("scopeHint")}</p>}
    </Panel>
  )
}

/** Each way into the form keeps a draft of its own. */
function draftKey({ start: { form, after, bookingId }, choices, corrects }: Props): string {
  const clicked = corrects || after ? [] : [form.day, form.from, form.roomId]
  return [
    "huiwu-meeting",
    choices.userId,
    corrects?.meetingId,
    corrects?.revision,
    after,
    bookingId,
    form.bodyId,
    ...clicked,
  ].join(" ")
}

/** An agenda may name people too. */
const hasPeople = ({ bodyId, names, agenda, personIds, without, places = [] }: Values): boolean =>
  bodyId + names.trim() + agenda.trim() !== "" || personIds.some((id) => !without.includes(id)) || places.length > 0

/** 开一个会: what, when, where and who, with conflicts and free rooms while typing. */
export function MeetingForm({ start, choices, corrects }: Props) {
  const t = useTranslations("smallMeetings.form")
  const { bookingId } = start
  const meetingId = corrects?.meetingId ?? ""
  const {
    form,
    change: changeForm,
    wasPutBack,
    forget,
    startOver,
  } = useKeptForm(draftKey({ start, choices, corrects }), start.form)
  const [tries, setTries] = useState(0)
  const repeating = useRepeat(form.day, start.form.day, corrects?.series)
  const { rule, scope } = repeating
  const hints = usePreview(previewMeetingAction, { ...pick(form, PREVIEWED), meetingId, bookingId, rule, scope }, tries)
  const isSeries = rule !== "" || scope !== "one"
  const planned = (isSeries ? (hints.preview?.dates ?? []) : []).filter(({ exception }) => exception !== "cancelled")
  const dates = choicesOf(planned, repeating.decisions, choices.zone)
  const isBooking = !corrects && bookingId === "" && !hasPeople(form) && form.roomId !== ""
  const renewHints = (): void => setTries((count) => count + 1)
  const opensTable = !corrects && (hints.preview?.paragraph?.open ?? 0) > 0
  const saving = useSaving({
    form,
    repeats: {
      rule: isBooking && hasNoEnd(rule) ? `${rule};COUNT=${planned.length}` : rule,
      scope,
      choices: dates.choices,
    },
    isBooking,
    start,
    corrects,
    opensTable,
    onSaved: forget,
    onRefused: renewHints,
  })
  const { refusal, busy } = saving
  const errors = useFieldErrors(refusal ?? hints.refusal)
  useEffect(() => {
    if (refusal && !busy)
      document.querySelector<HTMLElement>("#meeting-form [aria-invalid], #meeting-form [data-refused]")?.focus()
  }, [refusal, busy])
  const change: ChangeForm = (changed) => {
    saving.reset()
    changeForm(changed)
  }
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    void saving.submit()
  }
  const { preview } = hints
  const unmoved = corrects ? findUnmovedTimes(start.form, form).join(" / ") : ""
  return (
    <form id="meeting-form" method="post" noValidate onSubmit={submit} className="grid gap-4">
      {wasPutBack ? (
        <Callout
          title={t("putBack")}
          action={
            <Button size="sm" onClick={startOver}>
              {t("startOver")}
            </Button>
          }
        />
      ) : null}
      {corrects?.series?.counts ? <ScopePanel {...repeating} /> : null}
      <div className="grid items-start gap-4 lg:grid-cols-2">
        <div className="grid min-w-0 gap-4">
          <Panel title={t("whatAndWhen")} padded>
            <WhatAndWhen form={form} errors={errors} dayOff={preview?.dayOff ?? false} change={change} />
            {form.day !== "" && (!corrects || repeating.repeat) ? (
              <RepeatChoice day={form.day} repeating={repeating} isEdit={Boolean(corrects)} isBooking={isBooking} />
            ) : null}
          </Panel>
          <Panel title={t("where")} padded>
            <RoomField choices={choices} roomId={form.roomId} preview={preview} error={errors.roomId} change={change} />
            <OnlineFields form={form} error={errors.joinUrl} isBooking={isBooking} change={change} />
          </Panel>
        </div>
        <Panel title={t("who")} padded className="!overflow-visible">
          <PeopleField
            form={form}
            bodies={corrects ? [] : choices.bodies}
            preview={preview}
            isCurrent={hints.isCurrent && !hints.refusal}
            error={errors.names}
            change={change}
          />
        </Panel>
      </div>
      {isSeries ? <DatesPanel {...{ preview, repeating, choices, isBooking }} undecided={dates.undecided} /> : null}
      <MoreFields label={t("more")} defaultOpen={start.form.agenda !== "" || start.form.note !== ""}>
        <Panel padded>
          <NoticeFields
            form={form}
            choices={choices}
            errors={errors}
            meetingId={corrects?.meetingId}
            {...{ isBooking, isSeries }}
            change={change}
          />
        </Panel>
      </MoreFields>
      {unmoved ? <Callout tone="amber">{t("noteUnmoved", { time: unmoved })}</Callout> : null}
      <GroupError error={errors.form ?? errors.owners} />
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        <Button type="submit" tone="primary" busy={busy}>
          {t(corrects ? (corrects.isOut ? "review" : "save") : isBooking ? "book" : hasSeats(form) ? "make" : "create")}
        </Button>
        <LinkButton href={`/meetings${corrects ? `/${meetingId}` : ""}`}>{t("back")}</LinkButton>
        {busy && isSeries ? <SeriesProgress /> : null}
        <SaveHint {...{ corrects, form, isBooking }} changesRoom={form.roomId !== start.form.roomId} />
      </div>
      {saving.dialog ? <ReviewDialog {...saving.dialog} dates={planned.length} /> : null}
    </form>
  )
}
