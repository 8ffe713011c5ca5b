"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { ActionForm } from "@/components/ui/action-form"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import { useToast } from "@/components/ui/toasts"
import { hasTypedWork } from "@/components/ui/typed-work"
import { issueCircularAction } from "../actions"

/** 印发. It waits until what was typed on the page is saved, which would otherwise be lost and missing from the paper. */
export function IssueCircular({ day, ...seen }: { month: string; revision: number; day: string }) {
  const t = useTranslations("followUp")
  const tell = useToast()
  const [open, setOpen] = useState(false)
  const close = (): void => setOpen(false)
  const begin = (): void => {
    if (hasTypedWork(document.body)) tell(t("circular.saveFirst"), "refused")
    else setOpen(true)
  }
  return (
    <>
      <Button tone="primary" onClick={begin}>
        {t("circular.issue")}
      </Button>
      <Dialog open={open} onClose={close} title={t("circular.issue")} lead={t("circular.issueLead", { day })}>
        <ActionForm action={issueCircularAction} fixed={seen} submit={t("circular.issue")} onDone={close} />
      </Dialog>
    </>
  )
}
