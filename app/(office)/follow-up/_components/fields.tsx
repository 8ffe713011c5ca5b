"use client"

import { useTranslations } from "next-intl"
import { useId, useState } from "react"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { HowCounted } from "@/components/core/office/how-counted"
import { TextField } from "@/components/ui/field"
import { countPeriod } from "@/lib/core/office/rules/count-period"
import { type DueContext, readDue } from "@/lib/follow-up/follow-up/rules/deadline"
import { ITEM_LIMITS } from "@/lib/follow-up/follow-up/schema/inputs"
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
        hint={due ? t("form.readAs", { day: due }) : (hint ?? t("form.dueHint"))}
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
  const known = given?.id ? [{ personId: given.id, name: given.name, unit: "", post: "" }] : []
  return (
    <div className="grid items-start gap-3 sm:grid-cols-2">
      <PersonPicker single name={`${part}Ids`} label={t(`fields.${part}`)} given={known} />
      <TextField
        name={`${part}Name`}
        label={t(`form.${part}Name`)}
        defaultValue={given?.id ? "" : given?.name}
        maxLength={ITEM_LIMITS.name}
      />
    </div>
  )
}

export function UnitField({ units, given }: { units: readonly string[]; given?: string }) {
  const t = useTranslations("followUp")
  const listId = useId()
  const [typed, setTyped] = useState(given ?? "")
  return (
    <div>
      <TextField
        name="unit"
        label={t("fields.unit")}
        hint={t(typed === "" || units.includes(typed) ? "form.unitHint" : "form.newUnit")}
        list={listId}
        defaultValue={given}
        maxLength={ITEM_LIMITS.name}
        autoComplete="off"
        onChange={({ target }) => setTyped(target.value.trim())}
      />
      <datalist id={listId}>
        {units.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
    </div>
  )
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
