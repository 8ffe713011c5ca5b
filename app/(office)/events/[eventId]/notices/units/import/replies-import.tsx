"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Importer } from "@/components/core/imports/importer"
import { importRepliesAction, previewRepliesAction } from "../../actions"

export function RepliesImport({ eventId, children }: { eventId: string; children: ReactNode }): ReactNode {
  const t = useTranslations("unitReceipts")
  return (
    <Importer
      title={t("import")}
      lead={t("importLead")}
      back={{ href: `/events/${eventId}/notices/units`, label: t("title") }}
      preview={previewRepliesAction}
      confirm={importRepliesAction}
      to={{ eventId }}
    >
      {children}
    </Importer>
  )
}
