"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { TextField } from "@/components/ui/field"

/** The address of a team's phone page, to copy or to scan. `code`: its QR code as a data address. */
export function PhoneLink({ team, address, code }: { team: string; address: string; code: string }) {
  const t = useTranslations("veterans")
  const [open, setOpen] = useState(false)
  const title = `${t("team.showLink")} · ${team}`
  return (
    <>
      <Button size="sm" aria-label={title} onClick={() => setOpen(true)}>
        {t("team.showLink")}
      </Button>
      <Dialog open={open} onClose={() => setOpen(false)} title={title} lead={t("team.linkLead")}>
        {/* biome-ignore lint/performance/noImgElement: the picture is in its address, and there is nothing to fetch */}
        <img src={code} alt={t("team.code")} width={220} height={220} className="mx-auto mb-3 block" />
        <TextField readOnly label={t("team.address")} value={address} onFocus={({ target }) => target.select()} />
      </Dialog>
    </>
  )
}
