"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Button } from "@/components/ui/button"
import { saveTable } from "@/components/ui/save-table"
import { useToast } from "@/components/ui/toasts"
import type { roomsTable } from "@/lib/core/venues/rules/import/export"

/** Downloads all rooms as a list that the import reads again. */
export function ExportRooms({ table }: { table: ReturnType<typeof roomsTable> }): ReactNode {
  const t = useTranslations("venues")
  const shared = useTranslations("import")
  const tell = useToast()
  const save = async (): Promise<void> => {
    if (!(await saveTable(t("title"), { name: t("title"), ...table }))) tell(shared("notSaved"), "refused")
  }
  return <Button onClick={save}>{t("import.export")}</Button>
}
