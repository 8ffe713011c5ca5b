"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Importer } from "@/components/core/imports/importer"
import { importRecordsAction, previewRecordsAction } from "../actions"

/** `children`: the past imports. */
export function RecordsImport({ eventId, children }: { eventId: string; children: ReactNode }): ReactNode {
  const t = useTranslations("absenceRules.import")
  return (
    <Importer
      title={t("title")}
      lead={t("lead")}
      back={{ href: `/events/${eventId}/absences`, label: t("back") }}
      preview={previewRecordsAction}
      confirm={importRecordsAction}
      to={{ eventId }}
    >
      {children}
    </Importer>
  )
}
