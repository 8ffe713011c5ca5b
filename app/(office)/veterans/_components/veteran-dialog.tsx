"use client"

import { useTranslations } from "next-intl"
import { NewNameField } from "@/components/core/directory/new-name-field"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { USUAL_DOOR_MINUTES } from "@/lib/cars/cars/rules/needs"
import { fieldOf, SEXES } from "@/lib/core/people/schema/fields"
import { WHEELCHAIR_MINUTES } from "@/lib/veterans/rules/roll"
import { MOST_DOOR_MINUTES, RETIREMENTS, STANDINGS, TEXT_LIMITS, type Veteran } from "@/lib/veterans/schema/veteran"
import { saveVeteranAction } from "../actions"
import { PlaceList } from "./parts"

/** Enters a veteran, or changes one. */
export function VeteranDialog({ veteran, places }: { veteran?: Veteran; places: readonly string[] }) {
  const t = useTranslations("veterans")
  const people = useTranslations("people")
  const directory = useTranslations("directory")
  const own = (field: "name" | "phone" | "post") => ({
    name: field,
    label: t(`fields.${field}`),
    defaultValue: veteran?.[field],
    maxLength: fieldOf(field).limit,
    autoComplete: "off",
  })
  const kept = (field: keyof typeof TEXT_LIMITS) => ({
    name: field,
    label: t(`fields.${field}`),
    defaultValue: veteran?.[field],
    maxLength: TEXT_LIMITS[field],
    autoComplete: "off",
  })
  return (
    <FormDialog
      wide
      tone={veteran ? "primary" : "plain"}
      label={t(veteran ? "roll.change" : "roll.add")}
      submit={t("save")}
      done={t("saved")}
      action={saveVeteranAction}
      fixed={{ personId: veteran?.personId, revision: veteran?.revision }}
    >
      <FieldGroup least={180}>
        {veteran ? <TextField {...own("name")} required /> : <NewNameField {...own("name")} required />}
        <SelectField name="standing" label={t("fields.standing")} defaultValue={veteran?.standing}>
          {optionsFor(STANDINGS, (standing) => t(`standings.${standing}`))}
        </SelectField>
        <PhoneField {...own("phone")} />
      </FieldGroup>
      <TextField {...kept("address")} />
      <TextField {...kept("area")} hint={t("hints.area")} list="veteran-areas" />
      <PlaceList id="veteran-areas" places={places} />
      <MoreFields label={t("roll.personalFields")}>
        <FieldGroup least={180}>
          <SelectField name="sex" label={t("fields.sex")} defaultValue={veteran?.sex ?? ""}>
            <option value="">{directory("notStated")}</option>
            {optionsFor(SEXES, (sex) => people(`sex.${sex}`))}
          </SelectField>
          <TextField {...own("post")} />
          <SelectField name="retirement" label={t("fields.retirement")} defaultValue={veteran?.retirement ?? ""}>
            <option value="">{directory("notStated")}</option>
            {optionsFor(RETIREMENTS, (kind) => t(`retirements.${kind}`))}
          </SelectField>
          <TextField {...kept("benefits")} />
          <TextField
            name="bornOn"
            label={t("fields.bornOn")}
            placeholder="1938-05"
            defaultValue={veteran?.bornOn}
            maxLength={20}
          />
        </FieldGroup>
        <TextField {...kept("spouse")} hint={t("hints.spouse")} />
        <TextField {...kept("household")} hint={t("hints.household")} />
        <TextAreaField {...kept("remark")} rows={2} hint={t("hints.remark")} />
      </MoreFields>
      <MoreFields
        label={t("roll.visitFields")}
        defaultOpen={Boolean(
          veteran?.wishes || veteran?.ownWay || veteran?.wheelchair || veteran?.escort || veteran?.doorMinutes,
        )}
      >
        <TextAreaField {...kept("wishes")} rows={2} hint={t("hints.wishes")} />
        <FieldGroup least={260}>
          <TextField {...kept("bring")} />
          <TextField {...kept("papers")} />
        </FieldGroup>
        <CheckField name="ownWay" label={t("fields.ownWay")} defaultChecked={veteran?.ownWay} />
        <CheckField name="wheelchair" label={t("fields.wheelchair")} defaultChecked={veteran?.wheelchair} />
        <CheckField name="escort" label={t("fields.escort")} defaultChecked={veteran?.escort} />
        <TextField
          name="doorMinutes"
          type="number"
          min={1}
          max={MOST_DOOR_MINUTES}
          label={t("fields.doorMinutes")}
          hint={t("hints.doorMinutes", { usual: USUAL_DOOR_MINUTES, wheelchair: WHEELCHAIR_MINUTES })}
          defaultValue={veteran?.doorMinutes || ""}
        />
      </MoreFields>
      {veteran ? null : <CheckField name="namesake" label={directory("person.namesake")} />}
    </FormDialog>
  )
}
