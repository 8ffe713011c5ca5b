"use client"

import { useTranslations } from "next-intl"
import { createContext, type ReactNode, useContext, useState } from "react"
import { Button, buttonClass } from "../button"
import { saveTable } from "../save-table"
import { useToast } from "../toasts"
import type { ListColumn, ReadRow } from "./rows"

const MayExport = createContext(false)

/** Lets the lists inside it be exported. */
export const ListExports = ({ allowed, children }: { allowed: boolean; children: ReactNode }) => (
  <MayExport.Provider value={allowed}>{children}</MayExport.Provider>
)

type Props = {
  label: string
  columns: readonly ListColumn[]
  rows: readonly ReadRow[]
  address?: string
  onePage: boolean
}

/** Saves the rows as a workbook, as they are filtered and sorted. With `address`, the server makes the file there. */
export function ExportButton({ label, columns, rows, address, onePage }: Props) {
  const t = useTranslations("shell.list")
  const tell = useToast()
  const [busy, setBusy] = useState(false)
  if (!useContext(MayExport)) return null
  if (address)
    return (
      <a href={address} className={buttonClass("plain", "sm")}>
        {t("export")}
      </a>
    )
  const kept = columns.flatMap(({ title, actions }, at) =>
    actions || rows.every(({ texts }) => texts[at] === "") ? [] : { header: title, at },
  )
  const save = async (): Promise<void> => {
    setBusy(true)
    const cells = rows.map(({ texts }) => kept.map(({ at }) => texts[at] ?? ""))
    const sheet = { name: label.slice(0, 30), columns: kept.map(({ header }) => ({ header })), rows: cells }
    if (!(await saveTable(label, sheet, { list: label }))) tell(t("exportFailed"), "refused")
    setBusy(false)
  }
  return (
    <Button size="sm" busy={busy} disabled={rows.length === 0} onClick={save}>
      {t(onePage ? "exportPage" : "export")}
    </Button>
  )
}
