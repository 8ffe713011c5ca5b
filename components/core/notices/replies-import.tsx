"use client"
import { useTranslations } from "next-intl"
import { useState } from "react"
import { ListField } from "@/components/core/import-wizard/list-field"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Dialog } from "@/components/ui/dialog"
import type { Outcome } from "@/lib/kernel/outcome"
import type { RepliesPreview } from "@/lib/session/unit-receipts/queries/units"
import type { ReplyLine } from "@/lib/session/unit-receipts/schema"

type Props = {
  eventId: string
  read: (input: { eventId: string; file: File }) => Promise<Outcome<RepliesPreview>>
  take: (input: { eventId: string; lines: ReplyLine[] }) => Promise<Outcome<number>>
}

/** Reads a filled receipt, shows what it says, and takes it after a look. */
export function RepliesImport({ eventId, read, take }: Props) {
  const t = useTranslations("unitReceipts")
  const [preview, setPreview] = useState<RepliesPreview | null>(null)
  const close = () => setPreview(null)
  return (
    <>
      <FormDialog
        tone="primary"
        label={t("import")}
        submit={t("preview")}
        action={read}
        fixed={{ eventId }}
        onDone={setPreview}
      >
        <ListField label={t("file")} />
      </FormDialog>
      {preview ? (
        <Dialog
          open
          wide
          onClose={close}
          title={preview.title}
          footer={
            preview.lines.length > 0 && (
              <ActionButton
                tone="primary"
                label={t("confirm")}
                done={t("taken")}
                action={take}
                input={{ eventId, lines: preview.lines }}
                onDone={close}
              />
            )
          }
        >
          <p className="m-0 whitespace-pre-line">{preview.said.join("\n")}</p>
        </Dialog>
      ) : null}
    </>
  )
}
