import { useLocale, useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { FormDialog } from "@/components/ui/action-form"
import { FactList } from "@/components/ui/fact-list"
import { CheckField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { Panel } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import type { IncidentsPageData } from "@/lib/day/incidents/queries"
import { contingencyRows } from "@/lib/day/incidents/rules"
import type { Contingency } from "@/lib/day/incidents/schema"
import { USUAL_REPORT_MINUTES } from "@/lib/day/incidents/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, momentLabel } from "@/lib/kernel/zoned"
import { planNoteAction, saveContingencyAction } from "./actions"

type Props = { pageData: IncidentsPageData; plan?: Contingency }

export function PlanPeople({ pageData, plan }: Props) {
  const t = useTranslations("incidents")
  return (
    <FieldGroup>
      <Picker name="ownerId" label={t("owner")} empty={t("unset")} from={pageData.staff} given={[plan?.ownerId]} />
      <Picker name="backupId" label={t("backup")} empty={t("unset")} from={pageData.staff} given={[plan?.backupId]} />
      <PhoneField
        name="phone"
        label={t("phone")}
        maxLength={40}
        defaultValue={plan?.phone ?? pageData.event.settings.contactPhone}
      />
    </FieldGroup>
  )
}

export function ContingencyForm({ pageData, plan }: Props) {
  const t = useTranslations("incidents")
  return (
    <FormDialog
      size={plan && "sm"}
      label={t(plan ? "revise" : "addPlan")}
      about={plan?.title}
      submit={t("save")}
      action={saveContingencyAction}
      fixed={{ eventId: pageData.event.id, planId: plan?.id ?? null, version: plan?.version }}
    >
      <TextField name="title" label={t("kind")} required maxLength={40} defaultValue={plan?.title} />
      <TextField name="trigger" label={t("trigger")} required maxLength={300} defaultValue={plan?.trigger} />
      <TextAreaField
        name="steps"
        label={t("steps")}
        hint={t("stepsHint")}
        rows={6}
        required
        maxLength={3000}
        defaultValue={plan?.steps.join("\n")}
      />
      <PlanPeople pageData={pageData} plan={plan} />
      <FieldGroup least={200}>
        <TextField
          name="reportMinutes"
          label={t("limitMinutes")}
          type="number"
          required
          min={1}
          max={1440}
          defaultValue={plan?.reportMinutes ?? USUAL_REPORT_MINUTES}
        />
        <DayField name="drillOn" label={t("drillOn")} defaultValue={plan?.drillOn} />
      </FieldGroup>
      {plan ? <CheckField name="remove" label={t("removePlan")} /> : null}
    </FormDialog>
  )
}

/** A plan with its drills, comments and earlier versions. */
export function ContingencyCard({ pageData, plan }: Required<Props>) {
  const t = useTranslations("incidents")
  const locale = useLocale()
  const { event } = pageData
  const note = {
    size: "sm",
    about: plan.title,
    submit: t("save"),
    action: planNoteAction,
    fixed: { eventId: event.id, planId: plan.id },
  } as const
  const text = <TextAreaField name="text" label={t("text")} required maxLength={2000} />
  const notes = pageData.notes.filter(({ planId }) => planId === plan.id)
  return (
    <Panel
      padded
      title={plan.title}
      aside={t("version", { number: plan.version })}
      actions={
        <>
          {pageData.mayRead ? (
            <FormDialog {...note} label={t("comment")}>
              {text}
            </FormDialog>
          ) : null}
          {pageData.mayEdit ? (
            <>
              <FormDialog {...note} label={t("drill")}>
                <DayField
                  name="drilledOn"
                  label={t("drillDay")}
                  required
                  defaultValue={dayOf(fromMinutes(pageData.now), event.zone)}
                />
                {text}
              </FormDialog>
              <ContingencyForm pageData={pageData} plan={plan} />
            </>
          ) : null}
        </>
      }
    >
      <FactList
        rows={[
          ...contingencyRows(plan, pageData.nameOf, t),
          [t("notes.drill"), t("drills", { last: plan.drilledOn || "—", next: plan.drillOn || "—" })],
        ]}
      />
      {notes.length > 0 ? (
        <details className="mt-2 text-[14px]">
          <summary className="py-1 text-blue">{t("history", { count: notes.length })}</summary>
          {notes.map((planNote) => (
            <p key={planNote.id} className="m-0 whitespace-pre-line break-words border-line-2 border-t py-1.5">
              <span className="block text-ink-2">
                {[
                  t(`notes.${planNote.kind}`),
                  t("version", { number: planNote.version }),
                  planNote.authorName,
                  momentLabel(planNote.at, event.zone, locale),
                ].join(" · ")}
              </span>
              {planNote.text}
            </p>
          ))}
        </details>
      ) : null}
    </Panel>
  )
}
