"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextAreaField } from "@/components/ui/field"
import { optionsFor } from "@/components/ui/field-group"
import { DayField } from "@/components/ui/when-field"
import type { ReportTick } from "@/lib/deputies/replies/rules/words"
import type { PromiseReport, ReplyPromise } from "@/lib/deputies/replies/schema/handling"
import { carryPromiseAction, enterPromiseReportAction } from "../actions"

type Props = { assignmentId: string; promise: Pick<ReplyPromise, "id" | "text" | "dueOn" | "carriedTo">; today: string }

type ReportProps = Props & { report?: PromiseReport; ticks?: readonly ReportTick[] }

/** Enters a unit's report on a promise from paper, or corrects `report`. */
export function ReportDialog({ assignmentId, promise, today, report, ticks = [] }: ReportProps) {
  const t = useTranslations("replies")
  const [newId, setNewId] = useState(() => crypto.randomUUID())
  return (
    <FormDialog
      size="sm"
      label={t(report ? "promise.correctReport" : "promise.enterReport")}
      about={promise.text.slice(0, 30)}
      submit={t("save")}
      done={t("saved")}
      action={enterPromiseReportAction}
      fixed={{ assignmentId, promiseId: promise.id, rowId: report?.id ?? newId, revision: report?.revision }}
      onDone={() => setNewId(crypto.randomUUID())}
    >
      <SelectField name="progress" label={t("promise.progress")} defaultValue={report?.isKept ? "kept" : "underWay"}>
        {optionsFor(["underWay", "kept"], (progress) => t(`promise.progresses.${progress}`))}
      </SelectField>
      <TextAreaField name="text" rows={5} label={t("promise.report")} defaultValue={report?.text} required />
      <DayField name="day" label={t("promise.reportedOn")} defaultValue={report?.reportedOn ?? today} required />
      {ticks.map(({ name, label, isTicked }) => (
        <CheckField key={name} name={name} label={label} defaultChecked={isTicked} />
      ))}
    </FormDialog>
  )
}

/** Carries a promise into `year`, or corrects that. */
export function CarryDialog({ assignmentId, promise, year }: Omit<Props, "today"> & { year: number }) {
  const t = useTranslations("replies")
  const { id: rowId, dueOn, carriedTo } = promise
  return (
    <FormDialog
      size="sm"
      label={carriedTo === year ? t("promise.correctCarry") : t("promise.carry", { year: String(year) })}
      about={promise.text.slice(0, 30)}
      lead={t("promise.carryLead")}
      submit={t("save")}
      done={t("saved")}
      action={carryPromiseAction}
      fixed={{ assignmentId, rowId, year }}
    >
      <DayField
        name="dueOn"
        label={t("promise.newDue")}
        defaultValue={dueOn < `${year}-01-01` ? `${year}-06-30` : dueOn}
        required
      />
      <TextAreaField name="reason" label={t("promise.carryReason")} required />
    </FormDialog>
  )
}
