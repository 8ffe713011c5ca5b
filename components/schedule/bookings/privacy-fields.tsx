"use client"

import { useTranslations } from "next-intl"
import { CheckField, TextField } from "@/components/ui/field"
import { usualEventType } from "@/lib/core/events/rules/assembly"

export type PrivacyChoice = { maskPhones: boolean; asksDigits: boolean; eraseMonths: string; auditMonths: string }

const MOST = 600
const whole = (text: string): number | null => (/^\d{1,3}$/.test(text.trim()) ? Number(text) : null)

/** The months as numbers; null for what is wrong. */
export function monthsOf({ eraseMonths, auditMonths }: PrivacyChoice) {
  const erase = whole(eraseMonths)
  const audit = whole(auditMonths)
  return {
    eraseMonths: erase !== null && erase <= MOST ? erase : null,
    auditMonths: audit !== null && audit <= MOST && (audit === 0 || audit >= 6) ? audit : null,
  }
}

/** Masked phones, the check of links, and how long people and the audit log are kept. */
export function PrivacyFields({
  choice,
  onChange,
}: {
  choice: PrivacyChoice
  onChange: (choice: PrivacyChoice) => void
}) {
  const t = useTranslations("bookings.office")
  const { eraseMonths, auditMonths } = monthsOf(choice)
  return (
    <div className="grid gap-3 sm:grid-cols-2">
      <CheckField
        className="sm:col-span-2"
        label={t("maskPhones")}
        checked={choice.maskPhones}
        onChange={(event) => onChange({ ...choice, maskPhones: event.target.checked })}
      />
      <CheckField
        className="sm:col-span-2"
        label={t("asksDigits")}
        checked={choice.asksDigits}
        onChange={(event) => onChange({ ...choice, asksDigits: event.target.checked })}
      />
      <TextField
        label={t("eraseMonths")}
        hint={t("monthsHint", { assembly: usualEventType() })}
        inputMode="numeric"
        maxLength={3}
        value={choice.eraseMonths}
        onChange={(event) => onChange({ ...choice, eraseMonths: event.target.value })}
        error={eraseMonths === null ? t("monthsWrong") : undefined}
      />
      <TextField
        label={t("auditMonths")}
        hint={t("auditHint")}
        inputMode="numeric"
        maxLength={3}
        value={choice.auditMonths}
        onChange={(event) => onChange({ ...choice, auditMonths: event.target.value })}
        error={auditMonths === null ? t("auditWrong") : undefined}
      />
    </div>
  )
}
