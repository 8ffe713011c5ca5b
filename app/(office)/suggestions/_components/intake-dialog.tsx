"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { DayAndTimeField } from "@/components/ui/when-field"
import { type Intake, LEGAL_SIGNERS } from "@/lib/deputies/suggestions/schema/intake"
import { fieldOfInstant } from "@/lib/kernel/zoned"
import { saveIntakeAction } from "../actions"

type Source = { value: string; name: string; year: number | null }
type Props = { intake?: Intake; sources: readonly Source[]; zone: string; thisYear: number; isFirst?: boolean }

function IntakeFields({ intake, sources, zone, thisYear }: Props) {
  const t = useTranslations("suggestions")
  const [value, setValue] = useState(intake ? "" : (sources[0]?.value ?? ""))
  const source = sources.find((other) => other.value === value)
  const isSession = source ? source.year !== null : intake?.kind === "session"
  const title = intake?.title ?? (isSession ? source?.name : t("intake.betweenTitle", { year: String(thisYear) }))
  const year = intake?.year ?? source?.year ?? thisYear
  const moment = (at: Date | null | undefined): string => (at ? fieldOfInstant(at, zone) : "")
  const group = (label: string, some: readonly Source[]) =>
    some.length > 0 ? (
      <optgroup label={label}>
        {some.map((option) => (
          <option key={option.value} value={option.value}>
            {option.name}
          </option>
        ))}
      </optgroup>
    ) : null
  return (
    <>
      {intake && (intake.eventId ?? intake.bodyId) ? null : (
        <SelectField
          name="source"
          label={t("intake.source")}
          value={value}
          onChange={({ target }) => setValue(target.value)}
        >
          {intake ? <option value="">{t("intake.asItIs")}</option> : null}
          {group(
            t("intake.sessions"),
            sources.filter((option) => option.year !== null),
          )}
          {group(
            t("intake.bodies"),
            sources.filter((option) => option.year === null),
          )}
        </SelectField>
      )}
      <TextField key={title} name="title" label={t("intake.name")} defaultValue={title} maxLength={120} required />
      <FieldGroup least={220}>
        <TextField
          key={year}
          name="year"
          type="number"
          label={t("intake.year")}
          defaultValue={year}
          min={1949}
          max={2200}
          required
        />
        <TextField
          className={isSession ? undefined : "hidden"}
          name="signersNeeded"
          type="number"
          label={t("intake.signersNeeded")}
          hint={t("intake.signersHint")}
          defaultValue={intake?.signersNeeded ?? LEGAL_SIGNERS}
          min={2}
          max={100}
          required
        />
        {isSession ? (
          <DayAndTimeField
            name="motionDeadline"
            dateAlone="endOfDay"
            label={t("intake.motionDeadline")}
            hint={t("intake.motionDeadlineHint")}
            defaultValue={moment(intake?.motionDeadline)}
          />
        ) : null}
        <DayAndTimeField
          name="closesAt"
          dateAlone="endOfDay"
          label={t("intake.closesAt")}
          hint={t("intake.closesAtHint")}
          defaultValue={moment(intake?.closesAt)}
        />
      </FieldGroup>
    </>
  )
}

/** Opens an intake, or changes the one that is given. */
export function IntakeDialog(props: Props) {
  const t = useTranslations("suggestions")
  const router = useRouter()
  const [newId, setNewId] = useState(() => crypto.randomUUID())
  const { intake, isFirst } = props
  const show = ({ intakeId }: { intakeId: string }) => {
    setNewId(crypto.randomUUID())
    if (!intake) router.push(`/suggestions?intake=${intakeId}`)
  }
  return (
    <FormDialog
      tone={isFirst ? "primary" : "plain"}
      size={isFirst ? "md" : "sm"}
      label={t(intake ? "intake.change" : "intake.add")}
      submit={t("save")}
      done={t("saved")}
      action={saveIntakeAction}
      fixed={{ intakeId: intake?.id ?? newId }}
      onDone={show}
    >
      <IntakeFields {...props} />
    </FormDialog>
  )
}
