import { useTranslations } from "next-intl"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { DayField } from "@/components/ui/when-field"
import { licenceFor } from "@/lib/cars/cars/rules/fitness"
import {
  type Driver,
  LICENCES,
  MOST_ODOMETER,
  MOST_SEATS,
  VEHICLE_KINDS,
  type Vehicle,
} from "@/lib/cars/cars/schema/fleet"
import { saveDriverAction, saveVehicleAction } from "../actions"

export function VehicleDialog({
  vehicle,
  drivers,
}: {
  vehicle?: Vehicle & { odometerKm: number | null }
  drivers: readonly Driver[]
}) {
  const t = useTranslations("cars")
  const licence = vehicle && vehicle.licence !== licenceFor(vehicle.seats) ? vehicle.licence : ""
  return (
    <FormDialog
      label={t(vehicle ? "edit" : "fleet.addVehicle")}
      about={vehicle?.name}
      size="sm"
      submit={t("save")}
      done={t("saved")}
      action={saveVehicleAction}
      fixed={{ vehicleId: vehicle?.id ?? "" }}
    >
      <FieldGroup least={200}>
        <TextField name="name" label={t("fleet.name")} defaultValue={vehicle?.name} required maxLength={30} />
        <TextField name="plate" label={t("fleet.plate")} defaultValue={vehicle?.plate} maxLength={20} />
        <SelectField name="kind" label={t("fleet.kind")} defaultValue={vehicle?.kind}>
          {optionsFor(VEHICLE_KINDS, (kind) => t(`kinds.${kind}`))}
        </SelectField>
        <TextField
          type="number"
          name="seats"
          label={t("fleet.seats")}
          defaultValue={vehicle?.seats ?? 4}
          min={1}
          max={MOST_SEATS}
          required
        />
        <SelectField name="driverId" label={t("fleet.usualDriver")} defaultValue={vehicle?.driverId ?? ""}>
          <option value="">{t("fleet.noDriver")}</option>
          {namedOptions(drivers.filter(({ id, retired }) => !retired || id === vehicle?.driverId))}
        </SelectField>
      </FieldGroup>
      <CheckField name="hired" label={t("fleet.hiredVehicle")} defaultChecked={vehicle?.hired} />
      <MoreFields
        label={t("fleet.moreVehicleFields")}
        defaultOpen={Boolean(
          licence ||
            vehicle?.inspectionUntil ||
            vehicle?.insuranceUntil ||
            vehicle?.note ||
            vehicle?.onCall ||
            vehicle?.retired,
        )}
      >
        <FieldGroup least={200}>
          <SelectField name="licence" label={t("fleet.needs")} defaultValue={licence}>
            <option value="">{t("fleet.bySeats")}</option>
            {optionsFor(LICENCES, String)}
          </SelectField>
          <DayField name="inspectionUntil" label={t("fleet.inspection")} defaultValue={vehicle?.inspectionUntil} />
          <DayField name="insuranceUntil" label={t("fleet.insurance")} defaultValue={vehicle?.insuranceUntil} />
          <TextField
            type="number"
            name="odometerKm"
            label={t("fleet.odometer")}
            hint={t("fleet.odometerHint")}
            defaultValue={vehicle?.odometerKm ?? ""}
            min={0}
            max={MOST_ODOMETER}
          />
        </FieldGroup>
        <TextField name="note" label={t("fleet.note")} defaultValue={vehicle?.note} maxLength={200} />
        <CheckField name="onCall" label={t("fleet.onCallVehicle")} defaultChecked={vehicle?.onCall} />
        {vehicle ? <CheckField name="retired" label={t("fleet.retired")} defaultChecked={vehicle.retired} /> : null}
      </MoreFields>
    </FormDialog>
  )
}

export function DriverDialog({ driver, phone }: { driver?: Driver; phone?: string }) {
  const t = useTranslations("cars")
  return (
    <FormDialog
      label={t(driver ? "edit" : "fleet.addDriver")}
      about={driver?.name}
      size="sm"
      submit={t("save")}
      done={t("saved")}
      action={saveDriverAction}
      fixed={{ driverId: driver?.id ?? "" }}
    >
      {driver ? null : <PersonPicker single name="personIds" source="/cars/people" label={t("fleet.pickDriver")} />}
      <FieldGroup least={200} legend={driver ? undefined : t("fleet.orEnter")}>
        <TextField name="name" label={t("fleet.driverName")} defaultValue={driver?.name} maxLength={40} />
        <PhoneField name="phone" label={t("fleet.phone")} defaultValue={phone} maxLength={40} />
      </FieldGroup>
      {driver ? null : <CheckField name="namesake" label={t("fleet.namesake")} />}
      <SelectField name="licence" label={t("fleet.licence")} defaultValue={driver?.licence ?? "C1"}>
        {optionsFor(LICENCES, String)}
      </SelectField>
      <CheckField name="hired" label={t("fleet.hiredDriver")} defaultChecked={driver?.hired} />
      {driver ? <CheckField name="retired" label={t("fleet.retired")} defaultChecked={driver.retired} /> : null}
      <MoreFields label={t("fleet.moreDriverFields")} defaultOpen={Boolean(driver?.licenceUntil)}>
        <DayField name="licenceUntil" label={t("fleet.licenceUntil")} defaultValue={driver?.licenceUntil} />
      </MoreFields>
    </FormDialog>
  )
}
