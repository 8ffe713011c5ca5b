"use client"

import { useTranslations } from "next-intl"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { PAPER_KINDS } from "@/lib/core/contracts/archive"
import { type ArchiveRules, LONGEST_CODE, RETENTIONS, retentionOf } from "@/lib/workflows/archive/schema"
import { saveArchiveRulesAction } from "./actions"

export function RulesDialog({ rules }: { rules: ArchiveRules }) {
  const t = useTranslations("archive")
  return (
    <FormDialog
      wide
      label={t("rules.title")}
      lead={t("rules.lead")}
      submit={t("rules.save")}
      done={t("rules.saved")}
      action={saveArchiveRulesAction}
      fixed={{}}
    >
      <FieldGroup legend={t("columns.archiveNumber")} least={220}>
        {(["fonds", "category", "department"] as const).map((name) => (
          <TextField
            key={name}
            name={name}
            label={t(`rules.${name}`)}
            defaultValue={rules[name]}
            maxLength={LONGEST_CODE}
            required={name === "category"}
          />
        ))}
        {RETENTIONS.map((period) => (
          <TextField
            key={period}
            name={`codes.${period}`}
            label={t("rules.code", { period: t(`periods.${period}`) })}
            defaultValue={rules.codes[period]}
            maxLength={LONGEST_CODE}
            required
          />
        ))}
      </FieldGroup>
      <FieldGroup legend={t("columns.period")} least={220}>
        {PAPER_KINDS.map((kind) => (
          <SelectField
            key={kind}
            name={`periods.${kind}`}
            label={t(`kinds.${kind}`)}
            defaultValue={retentionOf(rules, kind)}
          >
            {optionsFor(RETENTIONS, (period) => t(`periods.${period}`))}
          </SelectField>
        ))}
      </FieldGroup>
    </FormDialog>
  )
}
