"use client"

import { useTranslations } from "next-intl"
import { classNames } from "@/components/ui/class-names"
import type { RosterRow } from "@/lib/core/people/schema"

type Props = {
  row: RosterRow
  onReveal: (row: RosterRow) => void
  /** The grid is one tab stop; there Enter shows the number. */
  inGrid?: boolean
}

/** A masked phone number with what shows it. */
export function MaskedPhone({ row, onReveal, inGrid }: Props) {
  const t = useTranslations("people.phone")
  return (
    <button
      type="button"
      tabIndex={inGrid ? -1 : undefined}
      aria-label={t("show", { name: row.displayName, phone: row.phone })}
      title={t("recorded")}
      onClick={() => onReveal(row)}
      className={classNames(
        "items-center whitespace-nowrap border-0 bg-transparent p-0 text-blue tabular-nums",
        !inGrid && "inline-flex min-h-7",
      )}
    >
      {row.phone}
    </button>
  )
}
