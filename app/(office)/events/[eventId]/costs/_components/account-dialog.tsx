import { useTranslations } from "next-intl"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import type { CostPageData } from "@/lib/logistics/costs/queries/costs"
import { dailyFen, quotaOn } from "@/lib/logistics/costs/rules/quotas"
import { MEETING_CLASSES } from "@/lib/logistics/costs/schema"
import { saveCostAccountAction } from "../actions"
import { useYuan, YuanField } from "./money"

/** Opens the account, or changes the meeting's class and the rate of subsidies. */
export function AccountDialog({ pageData: { event, costs, quotas } }: { pageData: CostPageData }) {
  const t = useTranslations("costs")
  const yuan = useYuan()
  const account = costs?.account
  return (
    <FormDialog
      label={t(account ? "account.change" : "account.open")}
      tone={account ? "plain" : "primary"}
      action={saveCostAccountAction}
      fixed={{ eventId: event.id, revision: account?.revision ?? null }}
      submit={t("save")}
    >
      <SelectField name="meetingClass" label={t("meetingClass")} defaultValue={account?.meetingClass ?? 1}>
        {[...MEETING_CLASSES, 0].map((number) => {
          const quota = quotaOn(quotas, number, event.startsOn)
          const name = t("classes", { number })
          return (
            <option key={number} value={number}>
              {quota ? t("account.withQuota", { name, amount: yuan(dailyFen(quota)) }) : name}
            </option>
          )
        })}
      </SelectField>
      <YuanField
        name="subsidy"
        label={t("account.subsidy")}
        hint={t("account.subsidyHint")}
        fen={account?.subsidyFen}
      />
      {account ? (
        <TextField
          name="personDays"
          type="number"
          min={0}
          label={t("account.personDays")}
          hint={t("account.personDaysHint")}
          defaultValue={account.personDays ?? ""}
        />
      ) : null}
    </FormDialog>
  )
}
