"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { ActionForm } from "@/components/ui/action-form"
import { Button, type ButtonSize, type ButtonTone } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { DayField, TimeField } from "@/components/ui/when-field"
import type { RequestChoices } from "@/lib/cars/cars/queries/choices"
import type { GivenRequest } from "@/lib/cars/cars/rules/form"
import { REQUEST_SHAPES, RIDERS_HOME } from "@/lib/cars/cars/schema/request"
import { submitCarRequestAction } from "../actions"
import { useDone } from "./use-done"

type Props = {
  given: GivenRequest
  choices: RequestChoices
  /** The name of the payer in `given`, for one whom the form does not offer. */
  payerName?: string
  onDone?: () => void
  children?: ReactNode
}

function PayerField({ given, choices, payerName }: Props) {
  const t = useTranslations("cars.request")
  const units = choices.units.map(({ id, name }) => ({ id: `unit:${id}`, name }))
  const events = choices.events.map(({ id, name }) => ({ id: `event:${id}`, name }))
  const people = given.riders.slice(1).map(({ personId, name }) => ({ id: `person:${personId}`, name }))
  const payer = given.payer ?? "usual"
  const isOffered = ["", "usual", "rider", ...[...units, ...events, ...people].map(({ id }) => id)].includes(payer)
  return (
    <SelectField name="payer" label={t("payer")} hint={t("payerHint")} defaultValue={payer}>
      <option value="usual">{t("payerUsual")}</option>
      <option value="rider">{t("payerRider")}</option>
      {namedOptions(people)}
      <option value="">{t("payerOffice")}</option>
      {isOffered ? null : <option value={payer}>{payerName}</option>}
      {events.length > 0 ? <optgroup label={t("payerEvents")}>{namedOptions(events)}</optgroup> : null}
      {units.length > 0 ? <optgroup label={t("payerUnits")}>{namedOptions(units)}</optgroup> : null}
    </SelectField>
  )
}

/** The form of a request for a car. Afterwards the board of its day is shown. */
export function RequestForm(props: Props) {
  const { given, choices, onDone, children } = props
  const t = useTranslations("cars")
  const router = useRouter()
  const done = useDone()
  const [shape, setShape] = useState<string>(given.shape ?? "ONE_WAY")
  // A line whose start is not known must not fall back to the base.
  const [fromId, setFromId] = useState(given.fromId || (given.origin === "line" ? "" : (choices.baseId ?? "")))
  const [toId, setToId] = useState(given.toId ?? "")
  // Another tab may change the request while this form is open.
  const [{ requestId, revision, origin, meetingId }] = useState(given)
  const offered = [...choices.places, { id: RIDERS_HOME, name: t("request.ridersHome") }]
  const hidden = [given.fromId, given.toId].filter((id) => id && !offered.some((place) => place.id === id))
  const places = [...offered, ...hidden.map((id = "") => ({ id, name: t("places.home") }))]
  const hasOptions =
    (given.payer ?? "usual") !== "usual" ||
    Boolean(
      given.groupName || given.groupCount || given.contact || given.holidayReason || given.alone || given.essential,
    )
  return (
    <ActionForm
      action={submitCarRequestAction}
      fixed={{ requestId, revision, origin, meetingId }}
      submit={t(requestId ? "save" : "request.submit")}
      onDone={({ day, toCall }) => {
        done(t(requestId ? "saved" : "request.submitted"), toCall)
        onDone?.()
        router.push(`/cars?day=${day}`)
      }}
    >
      {children}
      <PersonPicker
        name="riderIds"
        source="/cars/people"
        label={t("request.riders")}
        given={given.riders.map((rider) => ({ ...rider, unit: "", post: "" }))}
      />
      <FieldGroup least={180}>
        <SelectField
          name="fromId"
          label={t("request.from")}
          value={fromId}
          onChange={({ target }) => setFromId(target.value)}
          required
        >
          {fromId === "" ? <option value="" /> : null}
          {namedOptions(places)}
        </SelectField>
        <SelectField name="toId" label={t("request.to")} value={toId} onChange={({ target }) => setToId(target.value)}>
          <option value="">{t("request.otherPlace")}</option>
          {namedOptions(places)}
        </SelectField>
        {toId === "" ? (
          <TextField name="toName" label={t("request.toName")} defaultValue={given.toName} maxLength={60} required />
        ) : null}
        {[fromId, toId].includes(RIDERS_HOME) ? (
          <TextField name="homeAddress" label={t("request.homeAddress")} hint={t("request.homeHint")} maxLength={200} />
        ) : null}
      </FieldGroup>
      <FieldGroup least={180}>
        <DayField name="day" endField="backDay" label={t("request.day")} defaultValue={given.day} required />
        <TimeField name="time" endField="backTime" label={t("request.time")} defaultValue={given.time} required />
        <SelectField name="timeIs" label={t("request.timeIs")} defaultValue={given.timeIs}>
          {optionsFor(["leave", "arrive"], (timeIs) => t(`request.${timeIs}`))}
        </SelectField>
        <SelectField
          name="shape"
          label={t("request.shape")}
          hint={shape === "ONE_WAY" ? undefined : t("request.waitingPaid")}
          value={shape}
          onChange={({ target }) => setShape(target.value)}
        >
          {optionsFor(REQUEST_SHAPES, (kind) => t(`shapes.${kind}`))}
        </SelectField>
        {shape === "ONE_WAY" ? null : (
          <>
            <TimeField name="backTime" label={t("request.backTime")} defaultValue={given.backTime} required />
            <DayField name="backDay" label={t("request.backDay")} defaultValue={given.backDay} />
          </>
        )}
      </FieldGroup>
      <TextField name="purpose" label={t("request.purpose")} defaultValue={given.purpose} maxLength={100} />
      <MoreFields label={t("request.moreFields")} defaultOpen={hasOptions}>
        <FieldGroup least={180}>
          <PayerField {...props} />
          <TextField name="groupName" label={t("request.groupName")} defaultValue={given.groupName} maxLength={40} />
          <TextField
            type="number"
            name="groupCount"
            label={t("request.groupCount")}
            defaultValue={given.groupCount || ""}
            min={0}
            max={500}
          />
          <TextField name="contact" label={t("request.contact")} defaultValue={given.contact} maxLength={60} />
          <TextField
            name="holidayReason"
            label={t("request.holidayReason")}
            defaultValue={given.holidayReason}
            maxLength={100}
          />
        </FieldGroup>
        <CheckField name="alone" label={t("request.alone")} defaultChecked={given.alone} />
        {choices.mayMarkEssential ? (
          <CheckField name="essential" label={t("request.essentialField")} defaultChecked={given.essential} />
        ) : null}
      </MoreFields>
    </ActionForm>
  )
}

type Opener = { label: string; about?: string; tone?: ButtonTone; size?: ButtonSize }

/** A button that opens the form of a request. */
export function RequestDialog({ label, about, tone, size, ...form }: Props & Opener) {
  const [open, setOpen] = useState(false)
  const title = about ? `${label} · ${about}` : label
  return (
    <>
      <Button tone={tone} size={size} aria-label={about && title} onClick={() => setOpen(true)}>
        {label}
      </Button>
      <Dialog wide open={open} onClose={() => setOpen(false)} title={title}>
        <RequestForm {...form} onDone={() => setOpen(false)} />
      </Dialog>
    </>
  )
}
