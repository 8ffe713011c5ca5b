import { useLocale, useTranslations } from "next-intl"
import { getTranslations } from "next-intl/server"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { namedOptions, optionsFor } from "@/components/ui/field-group"
import { PageFilters } from "@/components/ui/list/filters"
import { Callout } from "@/components/ui/panel"
import { sittingBodies } from "@/lib/core/directory/queries/bodies"
import { officeDay } from "@/lib/core/directory/queries/today"
import { bodyTitle } from "@/lib/core/directory/rules/words"
import type { DutyPageData } from "@/lib/day/duty/queries"
import { hindranceOf } from "@/lib/day/duty/rules/fit"
import { monthAround } from "@/lib/day/duty/rules/places"
import { shiftTime } from "@/lib/day/duty/rules/slots"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { officePeopleAction } from "./actions"

/** Takes people of the directory into the office's duty. `withRole`: they also take turns in a role. */
export async function AddOfficePeople({ withRole }: { withRole: boolean }) {
  const today = await officeDay(clock.now())
  const [t, bodies] = await Promise.all([getTranslations("duty"), sittingBodies(await requireActor(), today)])
  return (
    <FormDialog
      size={withRole ? "sm" : undefined}
      label={t("office.add")}
      lead={t(withRole ? "office.addLead" : "office.addOwnersLead")}
      submit={t("save")}
      action={officePeopleAction}
      fixed={{}}
    >
      {withRole ? (
        <SelectField name="role" label={t("role")}>
          {optionsFor(["staff", "leader"] as const, (role) => t(`roles.${role}`))}
        </SelectField>
      ) : null}
      <PersonPicker name="personIds" label={t("person")} />
      {bodies.length > 0 ? (
        <SelectField name="bodyId" label={t("office.body")}>
          <option value="">{t("none")}</option>
          {namedOptions(bodies.map((body) => ({ id: body.id, name: bodyTitle(body) })))}
        </SelectField>
      ) : null}
    </FormDialog>
  )
}

/** Leads to any month of any year. */
export function MonthChooser({ month }: { month: string }) {
  const t = useTranslations("duty")
  const { before, after } = monthAround(month)
  return (
    <div className="no-print mb-3">
      <PageFilters>
        <TextField
          key={month}
          name="month"
          label={t("months")}
          type="month"
          required
          min="1900-01"
          defaultValue={month}
        />

        <LinkButton href={`/duty?month=${before}`}>{t("office.before")}</LinkButton>
        <LinkButton href={`/duty?month=${after}`}>{t("office.after")}</LinkButton>
      </PageFilters>
    </div>
  )
}

/** The coming shifts that break a rule. In an event these are findings. */
export function BrokenRules({ pageData: { facts, now, nameOf, event } }: { pageData: DutyPageData }) {
  const t = useTranslations("duty")
  const locale = useLocale()
  return facts.shifts.map((shift) => {
    const why = shift.to > now && shift.holderId && hindranceOf(facts, shift.holderId, shift)
    if (!why) return null
    const values = { name: nameOf(shift.holderId), shift: shiftTime(shift, event.zone, locale), why }
    return <Callout key={shift.id} tone="amber" title={t("office.broken", values)} />
  })
}
