"use client"

import { useLocale, useTranslations } from "next-intl"
import { useAssembly } from "@/components/core/events/assembly"
import type { HallTable, Seat } from "@/lib/core/venues/schema"
import { messageWith, plainValues } from "@/lib/kernel/sentence"
import { wordValues } from "@/lib/seating/rules/word-values"
import type { TableFinding, TableWish } from "@/lib/seating/schema/table"
import type { TableVerdict } from "@/lib/seating/schema/table-search"

const OWN = ["main", "halal", "halalOnly", "vegetarian", "dietTables", "hostEach", "least", "parties", "stay"] as const
const isOwn = (id: string): id is (typeof OWN)[number] => OWN.some((ownId) => ownId === id)
const NAMED = 4

/** Formats the texts of the page of tables. */
export function useTableWords() {
  const t = useTranslations("tables")
  const assembly = useAssembly()
  const locale = useLocale()
  const names = (list: readonly string[]): string =>
    list.length > NAMED
      ? t("andOthers", { names: list.slice(0, NAMED).join(t("comma")), count: list.length })
      : list.join(t("comma"))
  return {
    t,
    names,
    seat: (seat: Seat | undefined): string =>
      seat ? t("seat", { table: seat.rowLabel, label: seat.label }) : t("tray.title"),
    table: (table: HallTable): string =>
      table.main ? t("mainTable", { label: table.label }) : t("table", { label: table.label }),
    finding: (finding: TableFinding): string =>
      messageWith(t, `findings.${finding.code}`, plainValues(wordValues(finding), locale)),
    /** A rule as a sentence: a built-in one, or a requirement with its names. */
    rule: (
      verdict: Pick<TableVerdict, "id" | "kind">,
      wish: (TableWish & { names: string; at: string }) | undefined,
    ): string => {
      if (wish) return t(`wishes.${wish.kind}`, { names: wish.names, tables: wish.at })
      if (verdict.id === "delegations") return t(verdict.kind === "mixed" ? "rules.mixed" : "rules.whole", { assembly })
      return isOwn(verdict.id) ? t(`rules.${verdict.id}`) : verdict.id
    },
    /** The violations of a rule, in the unit it counts. */
    broken: ({ kind, violations, guests }: TableVerdict): string =>
      violations === 0 ? t("broken.none") : t(`broken.${kind}`, { count: violations, people: guests.length }),
  }
}
