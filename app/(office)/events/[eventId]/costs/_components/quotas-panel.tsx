import { useTranslations } from "next-intl"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import type { CostPageData } from "@/lib/logistics/costs/queries/costs"
import { dailyFen, SHIPPED_QUOTAS } from "@/lib/logistics/costs/rules/quotas"
import { MEETING_CLASSES, type Quota } from "@/lib/logistics/costs/schema"
import { removeQuotaAction, saveQuotaAction } from "../actions"
import { useYuan, YuanField } from "./money"

/** Adds a quota, or changes and removes one of the office's own. `firstDay` is proposed for a new one. */
function QuotaDialogs({ quota, firstDay }: { quota?: Quota; firstDay: string }) {
  const t = useTranslations("costs")
  const key = quota && { meetingClass: quota.meetingClass, validFrom: quota.validFrom }
  const about = quota && `${t("classes", { number: quota.meetingClass })} ${quota.validFrom}`
  const opener = { about, size: "sm", tone: quota ? "quiet" : "plain" } as const
  return (
    <span className="inline-flex gap-1">
      <FormDialog
        {...opener}
        label={t(quota ? "change" : "quotas.add")}
        lead={t("quotas.lead")}
        action={saveQuotaAction}
        fixed={key ?? {}}
        submit={t("save")}
      >
        {quota ? null : (
          <FieldGroup least={200}>
            <SelectField name="meetingClass" label={t("meetingClass")}>
              {optionsFor(MEETING_CLASSES.map(String), (number) => t("classes", { number: Number(number) }))}
            </SelectField>
            <DayField name="validFrom" label={t("quotas.validFrom")} defaultValue={firstDay} required />
          </FieldGroup>
        )}
        <FieldGroup legend={t("quotas.parts")}>
          <YuanField name="lodging" label={t("parts.lodging")} fen={quota?.lodgingFen} required />
          <YuanField name="meals" label={t("parts.meals")} fen={quota?.mealsFen} required />
          <YuanField name="other" label={t("parts.other")} fen={quota?.otherFen} required />
        </FieldGroup>
        <FieldGroup least={200}>
          <TextField
            name="mostPeople"
            type="number"
            min={1}
            label={t("quotas.mostPeople")}
            defaultValue={quota?.mostPeople ?? ""}
          />
          <TextField
            name="mostDays"
            type="number"
            min={1}
            label={t("quotas.mostDays")}
            defaultValue={quota?.mostDays ?? ""}
          />
        </FieldGroup>
      </FormDialog>
      {key ? (
        <FormDialog {...opener} label={t("remove")} action={removeQuotaAction} fixed={key} submit={t("remove")} />
      ) : null}
    </span>
  )
}

/** The quotas of the whole office. */
export function QuotasPanel({ pageData: { quotas, maySetQuotas, event } }: { pageData: CostPageData }) {
  const t = useTranslations("costs")
  const yuan = useYuan()
  const firstDay = `${event.startsOn.slice(0, 4)}-01-01`
  const rows = [...quotas, ...SHIPPED_QUOTAS]
    .sort((a, b) => a.meetingClass - b.meetingClass)
    .map((quota) => ({
      key: `${quota.meetingClass} ${quota.validFrom}`,
      cells: [
        t("classes", { number: quota.meetingClass }),
        quota.validFrom || t("quotas.shipped"),
        `${[quota.lodgingFen, quota.mealsFen, quota.otherFen].map((fen) => fen / 100).join(" + ")} = ${yuan(dailyFen(quota))}`,
        [
          quota.mostPeople && t("subsidies.people", { count: quota.mostPeople }),
          quota.mostDays && t("quotas.days", { count: quota.mostDays }),
        ]
          .filter(Boolean)
          .join(" · "),
        quota.validFrom && maySetQuotas ? <QuotaDialogs key="dialogs" quota={quota} firstDay={firstDay} /> : null,
      ],
    }))
  const columns = [
    t("meetingClass"),
    t("quotas.validFrom"),
    t("quotas.sum"),
    t("quotas.limits"),
    ...(maySetQuotas ? [{ title: t("actions"), actions: true }] : []),
  ]
  return (
    <Panel
      title={t("quotas.title")}
      aside={t("quotas.aside")}
      actions={maySetQuotas ? <QuotaDialogs firstDay={firstDay} /> : null}
    >
      <List fixed label={t("quotas.title")} columns={columns} rows={rows} />
    </Panel>
  )
}
