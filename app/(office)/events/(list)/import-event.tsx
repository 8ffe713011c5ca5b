"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { TextField } from "@/components/ui/field"
import { useList } from "@/components/ui/use-list"
import { pick } from "@/lib/kernel/pick"
import type { ImportedEvent } from "@/lib/workflows/event-file/store/import"
import { importEventAction } from "./actions"

/** Makes an event of an event file, as it was. */
export function ImportEvent() {
  const t = useTranslations("events.file")
  const list = useList()
  const [made, setMade] = useState<ImportedEvent | null>(null)
  return (
    <>
      <FormDialog
        label={t("import")}
        lead={t("importLead")}
        submit={t("import")}
        action={importEventAction}
        fixed={{}}
        onDone={setMade}
      >
        <TextField name="file" type="file" accept=".zip,.json" label={t("title")} hint={t("largeHint")} required />
        <TextField name="title" label={t("newTitle")} maxLength={120} />
      </FormDialog>
      {made ? (
        <Dialog
          open
          onClose={() => setMade(null)}
          title={made.title}
          footer={
            <LinkButton tone="primary" href={`/events/${made.eventId}/readiness`}>
              {t("open")}
            </LinkButton>
          }
        >
          <p className="m-0">{t("imported", pick(made, ["people", "meetings", "tasks", "startsOn"]))}</p>
          {made.renamed.length > 0 ? <p>{t("renamed", { names: list(made.renamed) })}</p> : null}
        </Dialog>
      ) : null}
    </>
  )
}
