import { useTranslations } from "next-intl"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions, optionsFor } from "@/components/ui/field-group"
import type { BodySettings } from "@/lib/core/directory/schema/body"
import { EVEN_RULES, STROKE_RULES, STROKE_TIES, TWO_PERSON_RULES } from "@/lib/core/events/schema"
import { SHARES } from "@/lib/core/events/schema/shares"
import { sortsByStrokes } from "@/lib/core/names/rules/sorts-by-strokes"
import { isCongressOffice } from "@/lib/kernel/office-profile"

type Named = readonly { id: string; name: string }[]

/** What every meeting of a body starts with. The form gets it as `settings`. */
export function SettingsFields({
  settings,
  checkers,
  rooms,
}: {
  settings: BodySettings
  checkers: Named
  rooms: Named
}) {
  const t = useTranslations("directory.settings")
  const words = useTranslations("events.customs")
  const shares = useTranslations("attendance.share")
  const { customs } = settings
  return (
    <>
      <FieldGroup least={260}>
        <SelectField name="settings.quorum" label={t("quorum")} defaultValue={settings.quorum}>
          <option value="">{t(isCongressOffice() ? "byLaw" : "noQuorum")}</option>
          {optionsFor(SHARES, (share) => shares(share))}
        </SelectField>
        <TextField
          name="settings.quorumSource"
          label={t("quorumSource")}
          defaultValue={settings.quorumSource}
          maxLength={100}
        />
        <SelectField name="settings.roomId" label={t("room")} defaultValue={settings.roomId}>
          <option value="">{t("notNamed")}</option>
          {namedOptions(rooms)}
        </SelectField>
        <TextField
          name="settings.issuer"
          label={t("issuer")}
          hint={t("issuerHint")}
          defaultValue={settings.issuer}
          maxLength={40}
        />
        <TextField name="settings.series" label={t("series")} defaultValue={settings.series} maxLength={12} />
        <SelectField name="settings.secondPerson" label={t("secondPerson.label")} defaultValue={settings.secondPerson}>
          {optionsFor(["office", "yes", "no"] as const, (choice) => t(`secondPerson.${choice}`))}
        </SelectField>
        <SelectField name="settings.checkerId" label={t("checker")} defaultValue={settings.checkerId}>
          <option value="">{t("notNamed")}</option>
          {namedOptions(checkers)}
        </SelectField>
      </FieldGroup>
      <FieldGroup least={260} legend={t("customs")}>
        <SelectField name="settings.customs.evenRule" label={words("evenRule.label")} defaultValue={customs.evenRule}>
          {optionsFor(EVEN_RULES, (rule) => words(`evenRule.${rule}`))}
        </SelectField>
        <SelectField
          name="settings.customs.twoPersonRule"
          label={words("twoPersonRule.label")}
          defaultValue={customs.twoPersonRule}
        >
          {optionsFor(TWO_PERSON_RULES, (rule) => words(`twoPersonRule.${rule}`))}
        </SelectField>
        {sortsByStrokes() ? (
          <>
            <SelectField
              name="settings.customs.strokeRule"
              label={words("strokeRule.label")}
              defaultValue={customs.strokeRule}
            >
              {optionsFor(STROKE_RULES, (rule) => words(`strokeRule.${rule}`))}
            </SelectField>
            <SelectField
              name="settings.customs.strokeTie"
              label={words("strokeTie.label")}
              defaultValue={customs.strokeTie}
            >
              {optionsFor(STROKE_TIES, (tie) => words(`strokeTie.${tie}`))}
            </SelectField>
          </>
        ) : (
          <input type="hidden" name="settings.customs.strokeRule" value={customs.strokeRule} />
        )}
        <TextField
          name="settings.customs.arriveEarlyMinutes"
          type="number"
          min={0}
          max={120}
          label={words("arriveEarly")}
          defaultValue={customs.arriveEarlyMinutes}
        />
        <TextField
          name="settings.customs.contactName"
          label={words("contactName")}
          defaultValue={customs.contactName}
          maxLength={50}
        />
        <PhoneField
          name="settings.customs.contactPhone"
          label={words("contactPhone")}
          defaultValue={customs.contactPhone}
          maxLength={30}
        />
      </FieldGroup>
    </>
  )
}
