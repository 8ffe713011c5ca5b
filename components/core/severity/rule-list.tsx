"use client"

import { useTranslations } from "next-intl"
import { SelectField } from "@/components/ui/field"
import type { CheckLine } from "@/lib/core/findings/rules/find"
import { messageOfData } from "@/lib/kernel/sentence"
import type { SeverityChoice } from "@/lib/kernel/severity"

/** The chosen severity of each check by code. "" or missing = the default. */
export type SeverityChoices = Readonly<Record<string, SeverityChoice | "">>

/** All checks, folded by noun, each with a description and its severity. */
export function RuleList({
  checks,
  chosen,
  onChange,
}: {
  checks: readonly CheckLine[]
  chosen: SeverityChoices
  onChange: (chosen: SeverityChoices) => void
}) {
  const t = useTranslations("rules")
  const nouns = [...new Set(checks.map(({ noun }) => noun))]
  return nouns.map((noun) => (
    <details key={noun}>
      <summary className="cursor-pointer border-line-2 border-b px-4 py-2 font-medium">
        {messageOfData(t, `nouns.${noun}`)}
        {checks.some((check) => check.noun === noun && chosen[check.code]) ? (
          <span className="ml-2 font-normal text-[13px] text-seal">{t("changed")}</span>
        ) : null}
      </summary>
      <ul className="m-0 list-none p-0">
        {checks
          .filter((check) => check.noun === noun)
          .map((check) => (
            <RuleRow
              key={check.code}
              check={check}
              value={chosen[check.code] ?? ""}
              onChange={(value) => onChange({ ...chosen, [check.code]: value })}
            />
          ))}
      </ul>
    </details>
  ))
}

function RuleRow({
  check: { code, below, choices },
  value,
  onChange,
}: {
  check: CheckLine
  value: SeverityChoice | ""
  onChange: (value: SeverityChoice | "") => void
}) {
  const t = useTranslations("rules")
  const findings = useTranslations("findings")
  const title = messageOfData(findings, `titles.${code}`)
  return (
    <li className="flex flex-wrap items-center gap-x-4 gap-y-1 border-line-2 border-b px-4 py-2.5">
      <div className="min-w-0 flex-1" style={{ flexBasis: 320 }}>
        <span className="font-medium">{title}</span>
        {value === "" ? null : <span className="ml-2 text-[13px] text-seal">{t("changed")}</span>}
        <p className="m-0 text-[14px] text-ink-2">{messageOfData(findings, `explain.${code}`)}</p>
      </div>
      <SelectField
        label={title}
        hideLabel
        className="w-full sm:w-72"
        value={value}
        onChange={(changed) => onChange(changed.target.value as SeverityChoice | "")}
      >
        <option value="">{t("asOffice", { severity: t(`severity.${below}`) })}</option>
        {choices.map((choice) => (
          <option key={choice} value={choice}>
            {t(`severity.${choice}`)}
          </option>
        ))}
      </SelectField>
    </li>
  )
}
