"use client"

import { useTranslations } from "next-intl"
import { useState } from "react"
import { AgendaEditor } from "@/components/schedule/board/agenda-editor"
import type { ScheduleActions } from "@/components/schedule/board/types"
import { Button } from "@/components/ui/button"
import { Dialog } from "@/components/ui/dialog"
import type { MeetingPlan } from "@/lib/core/meetings/schema"

/** Changes the agenda of a meeting without leaving its run sheet. */
export function AgendaDialog({
  meeting,
  setAgenda,
}: {
  meeting: MeetingPlan
  setAgenda: ScheduleActions["setAgenda"]
}) {
  const t = useTranslations("runSheet")
  const [open, setOpen] = useState(false)
  return (
    <>
      <Button size="sm" onClick={() => setOpen(true)}>
        {t("writeAgenda")}
      </Button>
      <Dialog wide open={open} onClose={() => setOpen(false)} title={t("writeAgenda")} lead={t("writeAgendaLead")}>
        <AgendaEditor meeting={meeting} setAgenda={setAgenda} onDone={() => setOpen(false)} />
      </Dialog>
    </>
  )
}
