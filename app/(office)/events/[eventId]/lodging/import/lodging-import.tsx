"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Importer } from "@/components/core/imports/importer"
import type { LodgingImport } from "@/lib/logistics/lodging/schema/inputs"
import { importLodgingFileAction, previewLodgingFileAction } from "../actions"

type Props = { eventId: string; what: LodgingImport; children: ReactNode }

export function LodgingFileImport({ eventId, what, children }: Props): ReactNode {
  const t = useTranslations("lodging")
  return (
    <Importer
      title={t(`import.${what}`)}
      lead={t(`import.lead.${what}`)}
      back={{ href: `/events/${eventId}/lodging`, label: t("import.toPlan") }}
      preview={previewLodgingFileAction}
      confirm={importLodgingFileAction}
      to={{ eventId, what }}
    >
      {children}
    </Importer>
  )
}
