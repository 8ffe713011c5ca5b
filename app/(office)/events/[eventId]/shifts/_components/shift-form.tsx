"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { ActionButton, ActionForm } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { CheckField, SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { DayField, TimeField } from "@/components/ui/when-field"
import { fromMinutes, type Interval } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, timeOf, type Zone } from "@/lib/kernel/zoned"
import { hasHoursOf, isRoomOf } from "@/lib/session/shifts/rules/follow"
import { readHours } from "@/lib/session/shifts/rules/hours"
import { ROTA_LIMITS, type RotaShift } from "@/lib/session/shifts/schema"
import type { RotaPage } from "@/lib/session/shifts/schema/page"
import { deleteRotaShiftAction, saveRotaShiftAction } from "../actions"
import { useRotaWords } from "./use-rota-words"

/** `copies`: the form begins with the values of `shift`, and makes a new one. */
type Props = { page: RotaPage; shift?: RotaShift; copies?: boolean }
type Hours = Readonly<Record<"day" | "from" | "to", string>>

const SPLIT_HOURS = [1, 1.5, 2, 3, 4]

const hoursOf = ({ from, to }: Interval, zone: Zone): Hours => ({
  day: dayOf(fromMinutes(from), zone),
  from: timeOf(fromMinutes(from), zone),
  to: timeOf(fromMinutes(to), zone),
})

function Suggestions({ id, texts }: { id: string; texts: readonly string[] }): ReactElement {
  return (
    <datalist id={id}>
      {[...new Set(texts.filter(Boolean))].map((text) => (
        <option key={text} value={text} />
      ))}
    </datalist>
  )
}

type OfferProps = {
  page: RotaPage
  typed: Record<"from" | "to" | "place", string>
  onLink: (meeting: RotaPage["meetings"][number]) => void
}

/** Offers to link a shift to the session whose hours and room it has. */
function LinkOffer({ page: { meetings, zone }, typed, onLink }: OfferProps): ReactElement | null {
  const t = useTranslations("shifts.form")
  const hours = readHours(typed, zone)
  const place = typed.place.trim()
  const alike = meetings.filter((meeting) => hours.ok && !meeting.cancelled && hasHoursOf(hours.value, meeting))
  const [likely, another] = alike.filter((meeting) => place === "" || isRoomOf(place, meeting))
  if (!likely || another) return null
  const link = (
    <Button size="sm" onClick={() => onLink(likely)}>
      {t("link")}
    </Button>
  )
  return <Callout action={link}>{t("likely", { title: likely.title })}</Callout>
}

function DeskTick({ shift }: Pick<Props, "shift">): ReactElement {
  const t = useTranslations("shifts.form")
  return <CheckField name="opensDesk" label={t("opensDesk")} defaultChecked={shift?.opensDesk} />
}

function ShiftForm({ page, shift, copies, onDone }: Props & { onDone: () => void }): ReactElement {
  const t = useTranslations("shifts.form")
  const { eventId, zone, facts, meetings } = page
  const words = useRotaWords(page)
  const last = facts.shifts.at(-1)
  const [hours, setHours] = useState<Hours>(
    shift ? hoursOf(shift, zone) : { day: last ? hoursOf(last, zone).day : page.startsOn, from: "", to: "" },
  )
  const [meeting, setMeeting] = useState(meetings.find(({ id }) => id === shift?.meeting?.id))
  const [place, setPlace] = useState(shift?.inMeetingRoom && meeting ? "" : (shift?.place ?? ""))
  const [split, setSplit] = useState("")
  const { day, from, to } = hours
  const endsNextDay = day !== "" && to !== "" && to < from
  const edited = copies ? undefined : shift
  const set = (name: keyof Hours) => (value: string) => setHours((old) => ({ ...old, [name]: value }))
  const follow = (id: string): void => {
    const chosen = meetings.find((other) => other.id === id)
    setMeeting(chosen)
    if (!chosen) return
    setHours(hoursOf(chosen, zone))
    setPlace("")
  }
  const fixed = {
    eventId,
    shiftId: edited?.id ?? null,
    revision: edited?.revision,
    from: `${day}T${from}`,
    to: `${endsNextDay ? dayAfter(day, 1) : day}T${to}`,
    ...(!page.mayOpenDesk && { opensDesk: edited?.opensDesk }),
    splitMinutes: split ? Number(split) * 60 : null,
  }
  return (
    <ActionForm action={saveRotaShiftAction} fixed={fixed} submit={t("save")} onDone={onDone}>
      <TextField
        name="post"
        label={t("post")}
        hint={t("postHint")}
        required
        list="rota-posts"
        maxLength={ROTA_LIMITS.text}
        defaultValue={shift?.post}
      />
      <Suggestions id="rota-posts" texts={facts.shifts.map(({ post }) => post)} />
      {page.mayOpenDesk ? <DeskTick shift={shift} /> : null}
      {meetings.length > 0 ? (
        <SelectField
          name="meetingId"
          label={t("meeting")}
          hint={meeting && t("meetingHint")}
          value={meeting?.id ?? ""}
          onChange={({ target }) => follow(target.value)}
        >
          <option value="">{t("noMeeting")}</option>
          {meetings
            .filter(({ id, cancelled }) => !cancelled || id === meeting?.id)
            .map((option) => (
              <option key={option.id} value={option.id}>{`${option.title} · ${words.period(option)}`}</option>
            ))}
        </SelectField>
      ) : null}
      <div className="flex flex-wrap items-start gap-3">
        <DayField label={t("day")} required value={day} onChange={set("day")} />
        <TimeField label={t("from")} required isDaytime value={from} onChange={set("from")} />
        <TimeField
          label={t("to")}
          required
          start={from}
          hint={endsNextDay && t("nextDay")}
          value={to}
          onChange={set("to")}
        />
      </div>
      <div className="flex flex-wrap items-start gap-3">
        <TextField
          name="needed"
          label={t("needed")}
          type="number"
          required
          min={1}
          max={ROTA_LIMITS.needed}
          defaultValue={shift?.needed ?? 1}
          className="w-36"
        />
        {edited ? null : (
          <SelectField label={t("split")} value={split} onChange={({ target }) => setSplit(target.value)}>
            <option value="">{t("noSplit")}</option>
            {SPLIT_HOURS.map((length) => (
              <option key={length} value={length}>
                {t("every", { hours: length })}
              </option>
            ))}
          </SelectField>
        )}
      </div>
      <TextField
        name="place"
        label={t("place")}
        hint={meeting && t("placeHint")}
        placeholder={meeting?.room}
        list="rota-places"
        maxLength={ROTA_LIMITS.text}
        value={place}
        onChange={({ target }) => setPlace(target.value)}
      />
      <Suggestions
        id="rota-places"
        texts={[...facts.shifts.map(({ place }) => place), ...meetings.map(({ room }) => room)]}
      />
      {meeting || split ? null : <LinkOffer page={page} typed={{ ...fixed, place }} onLink={setMeeting} />}
      <TextAreaField
        name="instructions"
        label={t("instructions")}
        hint={t("instructionsHint")}
        rows={2}
        maxLength={ROTA_LIMITS.instructions}
        defaultValue={shift?.instructions}
      />
    </ActionForm>
  )
}

/** The button and dialog that add, change or copy a shift. */
export function ShiftDialog(props: Props): ReactElement {
  const t = useTranslations("shifts.form")
  const { page, shift, copies } = props
  const { shiftName } = useRotaWords(page)
  const [isOpen, setOpen] = useState(false)
  const close = (): void => setOpen(false)
  const label = t(shift ? (copies ? "copy" : "edit") : "add")
  const title = shift ? `${label} · ${shiftName(shift)}` : label
  const remove = shift && !copies && (
    <ActionButton
      tone="danger"
      label={t("delete")}
      action={deleteRotaShiftAction}
      input={{ eventId: page.eventId, shiftId: shift.id }}
      done={t("deleted")}
      onDone={close}
    />
  )
  return (
    <>
      <Button
        tone={shift ? "quiet" : "primary"}
        size={shift && "sm"}
        submits={false}
        aria-label={shift && title}
        onClick={() => setOpen(true)}
      >
        {label}
      </Button>
      <Dialog open={isOpen} onClose={close} title={title} footer={remove}>
        {isOpen ? <ShiftForm {...props} onDone={close} /> : null}
      </Dialog>
    </>
  )
}
