import { useTranslations } from "next-intl"
import { useYuan, YuanField } from "@/app/(office)/events/[eventId]/costs/_components/money"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { DayField } from "@/components/ui/when-field"
import { SHIPPED_STANDARD } from "@/lib/logistics/visits/rules/meals"
import type { ReceptionStandard } from "@/lib/logistics/visits/schema"
import { removeReceptionStandardAction, saveReceptionStandardAction } from "./actions"

function StandardDialogs({ standard, today }: { standard?: ReceptionStandard; today: string }) {
  const t = useTranslations("visits")
  const key = standard && { validFrom: standard.validFrom }
  const given = standard ?? SHIPPED_STANDARD
  const opener = { about: standard?.validFrom, size: "sm", tone: standard ? "quiet" : "plain" } as const
  return (
    <span className="inline-flex gap-1">
      <FormDialog
        {...opener}
        label={t(standard ? "change" : "standards.add")}
        action={saveReceptionStandardAction}
        fixed={key ?? {}}
        submit={t("save")}
      >
        {standard ? null : <DayField name="validFrom" label={t("standards.validFrom")} defaultValue={today} required />}
        <FieldGroup legend={t("standards.prices")}>
          <YuanField name="breakfast" label={t("standards.breakfast")} fen={given.breakfastFen} required />
          <YuanField name="lunch" label={t("standards.lunch")} fen={given.lunchFen} required />
          <YuanField name="dinner" label={t("standards.dinner")} fen={given.dinnerFen} required />
        </FieldGroup>
        <CheckField name="fewerHosts" label={t("standards.fewerHosts")} defaultChecked={given.fewerHosts} />
      </FormDialog>
      {key ? (
        <FormDialog
          {...opener}
          label={t("delete")}
          action={removeReceptionStandardAction}
          fixed={key}
          submit={t("delete")}
        />
      ) : null}
    </span>
  )
}

type Props = { standards: readonly ReceptionStandard[]; maySet: boolean; today: string }

/** What a working meal may cost, and how many hosts may sit at it. */
export function StandardsPanel({ standards, maySet, today }: Props) {
  const t = useTranslations("visits")
  const yuan = useYuan()
  const rows = [...standards, SHIPPED_STANDARD].map((standard) => ({
    key: standard.validFrom,
    cells: [
      standard.validFrom || t("standards.shipped"),
      [standard.breakfastFen, standard.lunchFen, standard.dinnerFen].map(yuan).join(" / "),
      t(standard.fewerHosts ? "standards.fewerHosts" : "standards.usualHosts"),
      standard.validFrom && maySet ? <StandardDialogs key="dialogs" standard={standard} today={today} /> : null,
    ],
  }))
  const columns = [
    t("standards.validFrom"),
    t("standards.meals"),
    t("atTable.reception"),
    ...(maySet ? [{ title: t("actions"), actions: true }] : []),
  ]
  return (
    <Panel title={t("standards.title")} actions={maySet ? <StandardDialogs today={today} /> : null}>
      <List fixed label={t("standards.title")} columns={columns} rows={rows} />
    </Panel>
  )
}
