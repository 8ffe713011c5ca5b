"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button, type ButtonSize } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { PasteArea } from "./paste-area"

/** Stands beside a button that chooses a file, and hands on pasted text in the same way. */
export function PasteButton({
  size,
  busy,
  onFile,
}: {
  size?: ButtonSize
  busy: boolean
  onFile: (file: File) => void
}) {
  const t = useTranslations("import.paste")
  const [open, setOpen] = useState(false)
  const [file, setFile] = useState<File | null>(null)
  const close = () => {
    setOpen(false)
    setFile(null)
  }
  const read = () => {
    if (file) onFile(file)
    close()
  }
  return (
    <>
      <Button submits size={size} disabled={busy} onClick={() => setOpen(true)}>
        {t("open")}
      </Button>
      <Dialog
        wide
        open={open}
        onClose={close}
        title={t("open")}
        footer={
          <Button tone="primary" disabled={file === null} onClick={read}>
            {t("read")}
          </Button>
        }
      >
        <PasteArea autoFocus label={t("title")} onChange={setFile} />
      </Dialog>
    </>
  )
}
