import { useTranslations } from "next-intl"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import type { placesPageData } from "@/lib/cars/cars/queries/page-data"
import { APPROVALS, type Drive } from "@/lib/cars/cars/schema/fleet"
import { DriveFields } from "../_components/drive-fields"
import { saveCarRuleAction, saveDistanceAction, savePlaceAction } from "../actions"

export type Desk = NonNullable<Awaited<ReturnType<typeof placesPageData>>>

/** While the office has no base, the place that is added is its base. */
export function PlaceDialog({
  pageData,
  place,
  drive,
}: {
  pageData: Desk
  place?: Desk["places"][number]
  drive?: Drive
}) {
  const t = useTranslations("cars")
  const base = pageData.places.find(({ id }) => id === pageData.rule.baseId)
  return (
    <FormDialog
      label={t(place ? "edit" : base ? "places.add" : "places.addBase")}
      about={place?.name}
      size="sm"
      tone={base || place ? "plain" : "primary"}
      submit={t("save")}
      done={t("saved")}
      action={savePlaceAction}
      fixed={{ placeId: place?.id ?? "", isBase: !base && !place }}
    >
      <TextField name="name" label={t("places.name")} defaultValue={place?.name} required maxLength={60} />
      {base && base !== place ? <DriveFields drive={drive} legend={t("places.fromBase", { base: base.name })} /> : null}
      <TextField name="address" label={t("places.address")} defaultValue={place?.address} maxLength={200} />
      <CheckField name="far" label={t("places.far")} defaultChecked={place?.far} />
      {place?.unlisted ? <CheckField name="unlisted" label={t("places.isUnlisted")} defaultChecked /> : null}
      <CheckField name="home" label={t("places.isHome")} defaultChecked={place?.home} />
      <MoreFields label={t("places.moreFields")} defaultOpen={Boolean(place?.otherNames.length || place?.venueId)}>
        <TextAreaField
          rows={2}
          name="otherNames"
          data-lines
          label={t("places.otherNames")}
          hint={t("places.otherNamesHint")}
          defaultValue={place?.otherNames.join("\n")}
        />
        <SelectField
          name="venueId"
          label={t("places.venue")}
          hint={t("places.venueHint")}
          defaultValue={place?.venueId ?? ""}
        >
          <option value="">{t("places.noVenue")}</option>
          {namedOptions(pageData.venues)}
        </SelectField>
      </MoreFields>
    </FormDialog>
  )
}

export function DistanceDialog({
  pageData,
  distance,
  about,
}: {
  pageData: Desk
  distance?: Desk["distances"][number]
  about?: string
}) {
  const t = useTranslations("cars")
  return (
    <FormDialog
      label={t(distance ? "edit" : "places.addDistance")}
      about={about}
      size="sm"
      submit={t("save")}
      done={t("saved")}
      action={saveDistanceAction}
      fixed={distance ? { fromId: distance.fromId, toId: distance.toId } : {}}
    >
      {distance ? null : (
        <FieldGroup least={200}>
          <SelectField name="fromId" label={t("request.from")}>
            {namedOptions(pageData.places)}
          </SelectField>
          <SelectField name="toId" label={t("request.to")}>
            {namedOptions(pageData.places)}
          </SelectField>
        </FieldGroup>
      )}
      <DriveFields drive={distance} required />
    </FormDialog>
  )
}

export function RuleDialog({ pageData: { rule, accounts, places } }: { pageData: Desk }) {
  const t = useTranslations("cars")
  return (
    <FormDialog
      label={t("edit")}
      about={t("rule.title")}
      size="sm"
      submit={t("save")}
      done={t("saved")}
      action={saveCarRuleAction}
      fixed={{}}
    >
      <FieldGroup least={200}>
        {(["dispatcherId", "approverId"] as const).map((role) => (
          <SelectField key={role} name={role} label={t(`rule.${role}`)} defaultValue={rule[role] ?? ""}>
            <option value="">{t("rule.administrators")}</option>
            {namedOptions(accounts)}
          </SelectField>
        ))}
        <SelectField name="approval" label={t("rule.approval")} defaultValue={rule.approval}>
          {optionsFor(APPROVALS, (approval) => t(`rule.approvals.${approval}`))}
        </SelectField>
        <SelectField name="baseId" label={t("rule.baseId")} defaultValue={rule.baseId ?? ""}>
          {rule.baseId ? null : <option value="">{t("rule.noBase")}</option>}
          {namedOptions(places.filter(({ id, home }) => !home || id === rule.baseId))}
        </SelectField>
        {(["earlyMinutes", "lateMinutes", "detourMinutes"] as const).map((name) => (
          <TextField
            key={name}
            type="number"
            name={name}
            label={t(`rule.${name}`)}
            defaultValue={rule[name]}
            min={0}
            required
          />
        ))}
      </FieldGroup>
    </FormDialog>
  )
}
