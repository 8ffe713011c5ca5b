"use client"

import { useTranslations } from "next-intl"
import { ImportWizard } from "@/components/core/import-wizard/import-wizard"
import { LinkButton } from "@/components/ui/button"
import { IMPORT_FIELDS, type ImportedList } from "@/lib/cars/car-accounts/rules/import/fields"
import type { ListImported } from "@/lib/cars/car-accounts/store/import"
import { decodeOutcome } from "@/lib/kernel/encoded"
import { messageOfData } from "@/lib/kernel/sentence"
import type { ImportPreview } from "@/lib/kernel/sheets/import"
import { importCarListAction, previewCarListAction } from "../register/actions"

const PAGES: Readonly<Record<ImportedList, string>> = {
  vehicles: "/cars/fleet",
  places: "/cars/places",
  trips: "/cars/register",
}

export function ListImport({ list }: { list: ImportedList }) {
  const t = useTranslations("carAccounts")
  const valueWords = (field: string, value: string): string => {
    if (value === "true" || value === "false") return t(value === "true" ? "yes" : "no")
    return field === "kind" && t.has(`vehicleKinds.${value}`) ? messageOfData(t, `vehicleKinds.${value}`) : value
  }
  return (
    <ImportWizard<ImportPreview, ListImported>
      fields={IMPORT_FIELDS[list].map(({ key, required }) => ({
        key,
        required,
        label: messageOfData(t, `columns.${key}`),
      }))}
      lead={t(`import.${list}`)}
      preview={(file, choices) => previewCarListAction({ list, file, choices }).then(decodeOutcome)}
      confirm={(file, choices, digest) => importCarListAction({ list, file, choices, digest })}
      valueWords={valueWords}
      done={(result) => (
        <>
          <p className="m-0 mb-3">{t("import.done", result)}</p>
          <LinkButton tone="primary" href={PAGES[list]}>
            {t("import.toList")}
          </LinkButton>
        </>
      )}
    />
  )
}
