"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { Importer } from "@/components/core/imports/importer"
import { TextField } from "@/components/ui/field"
import { importTemplateAction, previewTemplateAction } from "../../actions"

/** The importer, with the name that the template gets. */
export function TemplateImport({ eventId, children }: { eventId: string; children: ReactNode }): ReactNode {
  const t = useTranslations("tasks.template")
  const [name, setName] = useState("")
  return (
    <Importer
      title={t("upload")}
      lead={t("uploadLead")}
      back={{ href: `/events/${eventId}/tasks/templates`, label: t("title") }}
      above={
        <TextField
          name="name"
          label={t("name")}
          hint={t("nameHint")}
          maxLength={40}
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
      }
      to={{ eventId, name: name.trim() }}
      preview={previewTemplateAction}
      confirm={importTemplateAction}
    >
      {children}
    </Importer>
  )
}
