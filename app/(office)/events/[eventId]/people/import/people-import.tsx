"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { Importer } from "@/components/core/imports/importer"
import { confirmImportAction, previewImportAction } from "../actions"

/** The import of an event's people. `children`: its past imports. */
export function PeopleImport({ eventId, children }: { eventId: string; children?: ReactNode }): ReactNode {
  const t = useTranslations("people")
  return (
    <Importer
      title={t("import.title")}
      lead={t("import.lead", { assembly: useAssembly() })}
      back={{ href: `/events/${eventId}/people`, label: t("import.toList") }}
      preview={previewImportAction}
      confirm={confirmImportAction}
      to={{ eventId }}
    >
      {children}
    </Importer>
  )
}
