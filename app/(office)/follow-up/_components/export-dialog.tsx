"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { CheckField } from "@/components/ui/field"
import { FileLink } from "@/components/ui/file-link"
import { DayField } from "@/components/ui/when-field"
import { PAPERS } from "./wording"

/** The ledger as it stands, or as it was on a day. */
export function ExportDialog({ today }: { today: string }) {
  const t = useTranslations("followUp")
  const [open, setOpen] = useState(false)
  const [day, setDay] = useState("")
  const [isAll, setAll] = useState(false)
  const address = `${PAPERS}?paper=ledger&day=${day}`
  return (
    <>
      <Button onClick={() => setOpen(true)}>{t("export.open")}</Button>
      <Dialog open={open} onClose={() => setOpen(false)} title={t("export.open")} lead={t("export.lead")}>
        <div className="flex flex-col gap-3">
          <DayField
            label={t("fields.day")}
            hint={t("export.dayHint")}
            max={today}
            value={day}
            onChange={(value) => setDay(value)}
          />
          <CheckField label={t("export.all")} checked={isAll} onChange={({ target }) => setAll(target.checked)} />
          <div className="flex flex-wrap gap-2">
            <FileLink submits href={`${address}&format=xlsx&scope=${isAll ? "all" : "year"}`}>
              {t("export.sheet")}
            </FileLink>
            <FileLink submits href={address}>
              {t("export.print")}
            </FileLink>
          </div>
        </div>
      </Dialog>
    </>
  )
}
