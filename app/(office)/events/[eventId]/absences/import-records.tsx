"use client"

import { useLocale, useTranslations } from "next-intl"
import { useState } from "react"
import { FileNotes } from "@/components/core/import-wizard/file-notes"
import { ListField } from "@/components/core/import-wizard/list-field"
import { FormDialog } from "@/components/ui/action-form"
import { Dialog } from "@/components/ui/dialog"
import { useList } from "@/components/ui/use-list"
import { noteText } from "@/lib/day/absence-rules/rules/notes"
import type { ImportedAttendance } from "@/lib/day/absence-rules/store/enter"
import { importRecordsAction } from "./actions"
import { NoteList } from "./note-list"

/** Takes a file of attendance, and says what was read, assumed and left out. */
export function ImportRecords({ eventId }: { eventId: string }) {
  const t = useTranslations("absenceRules.import")
  const words = useTranslations("absenceRules")
  const locale = useLocale()
  const list = useList()
  const [read, setRead] = useState<ImportedAttendance | null>(null)
  return (
    <>
      <FormDialog
        label={t("title")}
        lead={t("lead")}
        submit={t("do")}
        action={importRecordsAction}
        fixed={{ eventId }}
        onDone={setRead}
      >
        <ListField label={t("file")} />
      </FormDialog>
      {read ? (
        <Dialog open onClose={() => setRead(null)} title={t("title")}>
          <p className="m-0">{t("done", { count: read.written })}</p>
          {read.known > 0 ? <p>{t("known", { count: read.known })}</p> : null}
          {read.skipped.length > 0 ? <p>{t("skipped", { sheets: list(read.skipped) })}</p> : null}
          <FileNotes notes={read.fileNotes ?? []} />
          <NoteList title={words("assumptions")} texts={read.notes.map((note) => noteText(note, words, locale))} />
        </Dialog>
      ) : null}
    </>
  )
}
