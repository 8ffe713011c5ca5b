import { useTranslations } from "next-intl"
import { RuleFields } from "@/components/day/absence-rules/rule-fields"
import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { Callout } from "@/components/ui/panel"
import { TickGroups } from "@/components/ui/tick-groups"
import { DayField } from "@/components/ui/when-field"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import type { AbsencePageData } from "@/lib/day/absence-rules/queries/page-data"
import { RECORD_STANDINGS } from "@/lib/day/absence-rules/schema/record"
import { OCCASIONS } from "@/lib/day/absence-rules/schema/rule-set"
import { absenceSettingsAction, enterRecordsAction } from "./actions"

/** Enters a meeting or an activity that has no register here, for the only person of the desk or for those who are ticked. */
export function EnterRecords({ pageData: { event, people, today } }: { pageData: AbsencePageData }) {
  const t = useTranslations("absenceRules")
  const common = useTranslations("register")
  const fixed = { eventId: event.id, ...(people.length === 1 ? { participationIds: people.map(({ id }) => id) } : {}) }
  return (
    <FormDialog
      wide
      label={t("enter")}
      lead={t("enterLead")}
      submit={t("save")}
      action={enterRecordsAction}
      fixed={fixed}
    >
      <FieldGroup least={240}>
        <DayField name="date" label={t("column.date")} max={today} required />
        <TextField name="meeting" label={t("column.meeting")} required maxLength={200} />
        <SelectField name="category" label={t("column.category")} defaultValue="activity">
          {optionsFor(OCCASIONS, (occasion) => t(`category.${occasion}`))}
        </SelectField>
        <SelectField name="standing" label={t("column.standing")}>
          {optionsFor(RECORD_STANDINGS, (standing) => t(`standing.${standing}`))}
        </SelectField>
        <TextField name="reason" label={t("column.reason")} maxLength={500} />
      </FieldGroup>
      {people.length === 1 ? null : (
        <TickGroups
          name="participationIds"
          legend={t("column.group", { assembly: assemblyOf(event) })}
          things={people.map(({ id, name, groupName, category }) => ({
            id,
            name,
            group: groupName || common(`category.${category}`, { assembly: assemblyOf(event) }),
          }))}
        />
      )}
    </FormDialog>
  )
}

/** The rules that the event adds to those of its body. */
export function AbsenceRulesForm({ pageData: { event, body } }: { pageData: AbsencePageData }) {
  const t = useTranslations("absenceRules")
  return (
    <FormDialog
      wide
      label={t(body ? "rules.added" : "rules.title")}
      lead={t("rules.lead")}
      submit={t("save")}
      action={absenceSettingsAction}
      fixed={{ eventId: event.id }}
    >
      <Callout
        action={
          body ? undefined : (
            <LinkButton size="sm" href={`/events/${event.id}/people/directory`}>
              {t("rules.chooseBody")}
            </LinkButton>
          )
        }
      >
        {body ? t("rules.ofBodyToo", { name: body.name }) : t("rules.thisEventOnly")}
      </Callout>
      <RuleFields settings={event.settings.absences} />
    </FormDialog>
  )
}
