import { getTranslations } from "next-intl/server"
import { ActionForm, FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import { DayAndTimeField } from "@/components/ui/when-field"
import type { RegisterTrip } from "@/lib/cars/car-accounts/queries/register"
import { recordedTime, tripSeen } from "@/lib/cars/car-accounts/rules/sheet"
import type { NamedPayer } from "@/lib/cars/car-accounts/schema/money"
import { fieldOfInstant } from "@/lib/kernel/zoned"
import { FleetOptions, Pair, PayerSelect } from "../../_components/account-parts"
import { recordTripAction } from "../actions"
import { MeasureFields } from "../trip-fields"

async function RecordFields({ page: { trip, zone } }: { page: RegisterTrip }) {
  const t = await getTranslations("carAccounts")
  const { record, lastKm } = trip
  return (
    <>
      <MeasureFields record={record} lastKm={lastKm} />
      <Pair>
        {(["outAt", "inAt"] as const).map((name) => {
          const at = recordedTime(trip, name)
          return (
            <DayAndTimeField
              key={name}
              name={name}
              label={t(`columns.${name}`)}
              hint={record?.[name] ? undefined : t("register.timeHint")}
              defaultValue={at ? fieldOfInstant(at, zone) : ""}
            />
          )
        })}
      </Pair>
    </>
  )
}

/** The dispatcher enters the readings of a trip that is not finished. */
export async function RecordForm({ page }: { page: RegisterTrip }) {
  const t = await getTranslations("carAccounts")
  const seen = tripSeen(page.trip)
  return (
    <ActionForm
      key={seen}
      action={recordTripAction}
      fixed={{ tripId: page.trip.id, seen }}
      submit={t("register.record")}
      done={t("saved")}
    >
      <RecordFields page={page} />
    </ActionForm>
  )
}

/** 更正: all that can be wrong about a finished trip, with the reason. */
export async function CorrectionDialog({ page, payers }: { page: RegisterTrip; payers: readonly NamedPayer[] }) {
  const t = await getTranslations("carAccounts")
  const { trip, fleet } = page
  const fixed = { tripId: trip.id, seen: tripSeen(trip) }
  return (
    <FormDialog
      wide
      tone="primary"
      label={t("correct")}
      lead={t("register.correctLead")}
      submit={t("register.saveCorrection")}
      done={t("register.corrected")}
      action={recordTripAction}
      fixed={fixed}
    >
      <TextField required name="reason" maxLength={200} label={t("register.reason")} />
      <RecordFields page={page} />
      <Pair>
        <SelectField name="vehicleId" label={t("columns.vehicle")} defaultValue={trip.vehicle.id}>
          <FleetOptions of={fleet.vehicles} chosen={trip.vehicle.id} />
        </SelectField>
        <SelectField name="driverId" label={t("columns.driver")} defaultValue={trip.driver?.id ?? ""}>
          {trip.driver ? null : <option value="">—</option>}
          <FleetOptions of={fleet.drivers} chosen={trip.driver?.id} />
        </SelectField>
      </Pair>
      {trip.rides.map(({ requestId, who, purpose, payer }, at) => (
        <Pair key={requestId}>
          <input type="hidden" name={`rides.${at}.requestId`} value={requestId} />
          <TextField
            name={`rides.${at}.purpose`}
            maxLength={100}
            label={`${t("columns.purpose")} · ${who}`}
            defaultValue={purpose}
          />
          <PayerSelect
            name={`rides.${at}.payer`}
            label={`${t("columns.payer")} · ${who}`}
            payers={payers}
            chosen={payer}
          />
        </Pair>
      ))}
      <p className="m-0 text-ink-2 text-sm">{t("statement.rule")}</p>
    </FormDialog>
  )
}
