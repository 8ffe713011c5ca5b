import { getTranslations } from "next-intl/server"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { SelectField, TextField } from "@/components/ui/field"
import { DayField, TimeField } from "@/components/ui/when-field"
import type { Register } from "@/lib/cars/car-accounts/queries/register"
import { MOST_TRIP_KM } from "@/lib/cars/car-accounts/rules/readings"
import type { NamedPayer } from "@/lib/cars/car-accounts/schema/money"
import type { TripSheet } from "@/lib/cars/car-accounts/schema/register"
import { FleetOptions, Pair, PayerSelect, typedYuan } from "../_components/account-parts"
import { enterPastTripAction } from "./actions"

const TONES = { PLANNED: "neutral", UNDER_WAY: "blue", DONE: "pine", CANCELLED: "neutral" } as const

export async function TripBadges({ trip, unpriced }: { trip: TripSheet; unpriced: boolean }) {
  const t = await getTranslations("carAccounts.states")
  return (
    <span className="inline-flex flex-wrap gap-1">
      {trip.doubts.length > 0 ? (
        <Badge mark tone="amber">
          {t("doubted")}
        </Badge>
      ) : (
        <Badge tone={TONES[trip.state]}>{t(trip.state)}</Badge>
      )}
      {unpriced ? <Badge tone="amber">{t("unpriced")}</Badge> : null}
      {trip.corrections.some(({ reason }) => reason !== "") ? <Badge>{t("corrected")}</Badge> : null}
    </span>
  )
}

/** The readings or the distance of a trip, and its amounts. */
export async function MeasureFields({ record, lastKm = null }: Partial<Pick<TripSheet, "record" | "lastKm">>) {
  const t = await getTranslations("carAccounts")
  const reading = { inputMode: "numeric", maxLength: 20, autoComplete: "off" } as const
  const amount = { inputMode: "decimal", maxLength: 30, autoComplete: "off" } as const
  const stated = record?.statedMetres ?? null
  return (
    <Pair>
      <TextField
        {...reading}
        name="outKm"
        label={t("columns.outKm")}
        hint={lastKm === null ? undefined : t("register.lastKm", { km: lastKm })}
        defaultValue={record?.outKm ?? ""}
      />
      <TextField {...reading} name="inKm" label={t("columns.inKm")} defaultValue={record?.inKm ?? ""} />
      <TextField
        name="kilometres"
        type="number"
        step="0.001"
        min={0}
        max={MOST_TRIP_KM}
        label={t("register.stated")}
        hint={t("register.statedHint")}
        defaultValue={stated === null ? "" : stated / 1000}
      />
      <TextField
        {...amount}
        name="statedFen"
        label={t("register.fare")}
        hint={t("register.fareHint")}
        defaultValue={typedYuan(record?.statedFen)}
      />
      <TextField
        {...amount}
        name="extraFen"
        label={t("columns.extra")}
        defaultValue={typedYuan(record?.extraFen || null)}
      />
      <TextField name="answer" maxLength={200} label={t("register.answer")} hint={t("register.answerHint")} />
    </Pair>
  )
}

/** 补登: a trip that was never dispatched. */
export async function PastTripDialog({
  register: { fleet, today },
  payers,
}: {
  register: Register
  payers: readonly NamedPayer[]
}) {
  const [t, cars] = await Promise.all([getTranslations("carAccounts"), getTranslations("cars")])
  return (
    <FormDialog
      wide
      label={t("register.past")}
      lead={t("register.pastLead")}
      submit={t("save")}
      done={t("saved")}
      action={enterPastTripAction}
      fixed={{}}
    >
      <Pair>
        <SelectField required name="vehicleId" label={t("columns.vehicle")}>
          <FleetOptions of={fleet.vehicles} />
        </SelectField>
        <SelectField name="driverId" label={t("columns.driver")}>
          <option value="">—</option>
          <FleetOptions of={fleet.drivers} />
        </SelectField>
        <DayField required name="day" max={today} defaultValue={today} label={t("columns.day")} />
        <TextField required name="to" maxLength={60} label={t("columns.to")} />
        <TimeField required name="outTime" label={t("columns.outAt")} />
        <TimeField name="inTime" label={t("columns.inAt")} />
        <PersonPicker name="riderIds" label={t("columns.riders")} />
        <TextField name="groupName" maxLength={40} label={t("register.guests")} />
        <TextField name="purpose" maxLength={100} label={t("columns.purpose")} />
        <PayerSelect name="payer" label={t("columns.payer")} payers={payers}>
          <option value="usual">{cars("request.payerUsual")}</option>
          <option value="riders">{t("payers.riders")}</option>
        </PayerSelect>
      </Pair>
      <MeasureFields />
    </FormDialog>
  )
}
