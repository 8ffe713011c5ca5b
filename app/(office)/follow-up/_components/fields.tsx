"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Picker } from "@/components/core/directory/picker"
import { UnitPicker } from "@/components/core/directory/unit-picker"
import { HowCounted } from "@/components/core/office/how-counted"
import { TextField } from "@/components/ui/field"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { countPeriod } from "@/lib/core/office/rules/count-period"
import { type DueContext, readDue } from "@/lib/follow-up/follow-up/rules/deadline"
import { ITEM_LIMITS } from "@/lib/follow-up/follow-up/schema/inputs"
import { NO_DEADLINE } from "@/lib/follow-up/follow-up/schema/item"
import { TASK_FILE_LIMITS } from "@/lib/session/tasks/schema/choices"

type DueProps = { label: string; hint?: string; required?: boolean; context: DueContext }

/** A date or a period in words. It shows the day that it has read, and how that was counted. */
export function DueField({ label, hint, required, context }: DueProps) {
  const t = useTranslations("followUp")
  const [typed, setTyped] = useState("")
  const read = typed === "" ? null : readDue(typed, context)
  const { due, counting } = read?.ok ? read.value : { due: null, counting: null }
  return (
    <div>
      <TextField
        name="deadline"
        label={label}
        hint={
          due
            ? t("form.readAs", { day: due === NO_DEADLINE ? t("import.standing") : due })
            : (hint ?? t("form.dueHint"))
        }
        maxLength={60}
        required={required}
        autoComplete="off"
        onChange={({ target }) => setTyped(target.value.trim())}
      />
      {counting ? <HowCounted steps={countPeriod(counting.from, counting.period, context.ownDays).steps} /> : null}
    </div>
  )
}

type PersonProps = { part: "owner" | "asker"; given?: { id: string | null; name: string } }

/** Somebody of the directory, or else a name. The form gets `ownerIds` and `ownerName`, or the same for `asker`. */
export function PersonOrName({ part, given }: PersonProps) {
  const t = useTranslations("followUp")
  const known = given?.name ? [{ id: given.id ?? "", name: given.name }] : []
  return (
    <Picker
      name={`${part}Ids[]`}
      newName={`${part}Name`}
      outsider
      label={t(`fields.${part}`)}
      from="/directory/find"
      given={known}
    />
  )
}

export function UnitField({ units, given }: { units: readonly Candidate[]; given?: string }) {
  const t = useTranslations("followUp")
  return <UnitPicker name="unit" label={t("fields.unit")} hint={t("form.unitHint")} from={units} given={given} />
}

export function EvidenceFields({ given }: { given?: string }) {
  const t = useTranslations("followUp")
  return (
    <>
      <TextField
        name="files"
        type="file"
        multiple
        label={t("fields.files")}
        hint={t("form.filesHint", TASK_FILE_LIMITS)}
      />
      <TextField
        name="evidence"
        label={t("fields.evidence")}
        hint={t("form.evidenceHint")}
        defaultValue={given}
        maxLength={ITEM_LIMITS.short}
      />
    </>
  )
}
