"use client"

import { useLocale, useTranslations } from "next-intl"
import { saveTable } from "@/components/ui/save-table"
import { clauses } from "@/lib/kernel/listed"
import type { ImportPreview, PreviewRow } from "@/lib/kernel/sheets/import"
import { useProblemWords } from "./problem-words"
import type { WizardField } from "./types"

const isLeftOut = ({ status }: PreviewRow): boolean => status === "error" || status === "skipped"

/** Saves the rows that would not be imported as a spreadsheet, each with its reason. False when that failed. */
export function useLeftOut() {
  const t = useTranslations("import")
  const locale = useLocale()
  const words = useProblemWords()
  return (
    preview: ImportPreview,
    columns: readonly WizardField[],
    labelOf: (field: string) => string,
  ): Promise<boolean> => {
    const reason = (row: PreviewRow): string =>
      clauses(
        row.problems
          .filter(({ severity }) => severity === "error" || row.status === "skipped")
          .map((problem) =>
            problem.field ? t("labelled", { field: labelOf(problem.field), text: words(problem) }) : words(problem),
          ),
        locale,
      )
    return saveTable(t("errorFile"), {
      name: t("errorFile"),
      columns: [
        { header: t("sheet.name"), width: 12 },
        { header: t("rowNumber"), width: 8 },
        ...columns.map(({ label }) => ({ header: label, width: 14 })),
        { header: t("reason"), width: 60 },
      ],
      rows: preview.rows
        .filter(isLeftOut)
        .map((row) => [
          preview.sheets.find((sheet) => sheet.index === row.sheet)?.name ?? "",
          row.cell ?? row.row,
          ...columns.map(({ key }) => row.cells[key] ?? ""),
          reason(row),
        ]),
    })
  }
}
