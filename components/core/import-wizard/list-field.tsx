"use client"

import { useTranslations } from "next-intl"
import { useId, useState } from "react"
import { TextField } from "@/components/ui/field"
import { LIST_ENDINGS } from "@/lib/kernel/sheets/list-files"
import { PasteArea } from "./paste-area"

/** The field `file` of a form that takes a list: a chosen file or pasted text, whichever came last. */
export function ListField({ label }: { label: string }) {
  const t = useTranslations("import.paste")
  const id = useId()
  const [chosen, setChosen] = useState(0)
  const putInto = (file: File | null) => {
    const input = document.getElementById(id)
    const transfer = new DataTransfer()
    if (file) transfer.items.add(file)
    if (input instanceof HTMLInputElement) input.files = transfer.files
  }
  return (
    <>
      <TextField
        id={id}
        name="file"
        type="file"
        accept={LIST_ENDINGS}
        label={label}
        required
        onChange={() => setChosen(chosen + 1)}
      />
      <PasteArea key={chosen} label={t("instead")} onChange={putInto} />
    </>
  )
}
