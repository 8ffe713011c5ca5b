"use client"

import { useLocale, useTranslations } from "next-intl"
import { useState } from "react"
import { UnitPicker } from "@/components/core/directory/unit-picker"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, namedOptions, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { DayField, TimeField } from "@/components/ui/when-field"
import { dayIn, partsOf, periodAround } from "@/lib/workflows/year/rules/periods"
import { periodWords } from "@/lib/workflows/year/rules/words"
import { LINE_KINDS, type Line, SPANS, type Span, YEAR_LIMITS } from "@/lib/workflows/year/schema"
import { saveYearLineAction } from "../actions"

type Named = readonly { id: string; name: string }[]
/** A line without a revision is new. */
type EditedLine = Pick<Line, "id" | "year" | "span" | "day"> & Partial<Line>
type Props = { line: EditedLine; bodies: Named; points: Named }

function WhenFields({ line, span, isSitting }: { line: EditedLine; span: Span; isSitting: boolean }) {
  const t = useTranslations("year")
  const locale = useLocale()
  const first = dayIn(line.year)
  if (span === "year") return <input type="hidden" name="day" value={first} />
  if (span === "quarter" || span === "month") {
    const quarters = partsOf(periodAround("year", first))
    return (
      <SelectField key={span} name="day" label={t(`spans.${span}`)} defaultValue={periodAround(span, line.day).from}>
        {namedOptions(
          (span === "month" ? quarters.flatMap(partsOf) : quarters).map((period) => ({
            id: period.from,
            name: periodWords(period, { t, locale }),
          })),
        )}
      </SelectField>
    )
  }
  return (
    <>
      <DayField name="day" label={t(span === "week" ? "dayOfWeek" : "day")} defaultValue={line.day} required />
      {span === "day" ? (
        <TextField
          name="days"
          type="number"
          label={t("days")}
          defaultValue={line.days ?? 1}
          min={1}
          max={YEAR_LIMITS.days}
          required
        />
      ) : null}
      {span === "day" && isSitting ? (
        <>
          <TimeField name="from" endField="to" label={t("from")} defaultValue={line.from ?? "09:00"} required />
          <TimeField name="to" label={t("to")} defaultValue={line.to ?? "11:00"} required />
        </>
      ) : null}
    </>
  )
}

function LineFields({ line, bodies, points }: Props) {
  const t = useTranslations("year")
  const [kind, setKind] = useState(line.kind ?? "work")
  const [span, setSpan] = useState(line.span)
  const isSitting = kind === "meeting" || kind === "session"
  const isKnown = !line.bodyId || bodies.some(({ id }) => id === line.bodyId)
  const others = points.filter(({ id }) => id !== line.id)
  return (
    <>
      <TextField name="title" label={t("what")} defaultValue={line.title} maxLength={YEAR_LIMITS.title} required />
      <FieldGroup least={200}>
        <SelectField
          name="kind"
          label={t("kind")}
          hint={t(`kindHints.${kind}`)}
          value={kind}
          onChange={({ target }) => setKind(LINE_KINDS.find((known) => known === target.value) ?? kind)}
        >
          {optionsFor(LINE_KINDS, (choice) => t(`kinds.${choice}`))}
        </SelectField>
        <SelectField
          name="span"
          label={t("span")}
          value={span}
          onChange={({ target }) => setSpan(SPANS.find((known) => known === target.value) ?? span)}
        >
          {optionsFor(SPANS, (choice) => t(`spanChoices.${choice}`))}
        </SelectField>
        <WhenFields line={line} span={span} isSitting={isSitting} />
        {isSitting || kind === "topic" ? (
          <SelectField name="bodyId" label={t("body")} defaultValue={line.bodyId}>
            <option value="">{t("nothing")}</option>
            {namedOptions(isKnown ? bodies : [...bodies, { id: line.bodyId ?? "", name: t("unchanged") }])}
          </SelectField>
        ) : null}
        <UnitPicker name="unit" label={t("unit")} given={line.unit} />
      </FieldGroup>
      <MoreFields
        label={t("moreFields")}
        defaultOpen={Boolean(line.owner || line.note || line.parentId) || typeof line.noticeDays === "number"}
      >
        <FieldGroup least={200}>
          <TextField name="owner" label={t("owner")} defaultValue={line.owner} maxLength={YEAR_LIMITS.name} />
          {isSitting ? (
            <TextField
              name="noticeDays"
              type="number"
              label={t("noticeDays")}
              hint={t("noticeHint")}
              defaultValue={line.noticeDays ?? ""}
              min={0}
              max={90}
            />
          ) : null}
          {span !== "year" && others.length > 0 ? (
            <SelectField name="parentId" label={t("parent")} defaultValue={line.parentId ?? ""}>
              <option value="">{t("nothing")}</option>
              {namedOptions(others)}
            </SelectField>
          ) : null}
        </FieldGroup>
        <TextAreaField name="note" label={t("note")} defaultValue={line.note} maxLength={YEAR_LIMITS.note} rows={2} />
      </MoreFields>
    </>
  )
}

export function LineDialog(props: Props) {
  const t = useTranslations("year")
  const { id: lineId, year, revision, title } = props.line
  const isNew = revision === undefined
  return (
    <FormDialog
      label={t(isNew ? "add" : "change")}
      about={title}
      size={isNew ? "md" : "sm"}
      submit={t("save")}
      done={t("saved")}
      action={saveYearLineAction}
      fixed={{ lineId, year, revision }}
    >
      <LineFields {...props} />
    </FormDialog>
  )
}
