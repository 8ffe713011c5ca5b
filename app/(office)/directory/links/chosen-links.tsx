"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { FormDialog } from "@/components/ui/action-form"
import { useChosenRows } from "@/components/ui/list/tools"
import { useEndedReport } from "@/components/workflows/links/ended-links"
import { endLinksAction } from "./actions"

export function ChosenLinks(): ReactNode {
  const t = useTranslations("links")
  const { keys } = useChosenRows()
  const report = useEndedReport()
  return (["replace", "revoke"] as const).map((step) => (
    <FormDialog
      key={step}
      size="sm"
      tone={step === "revoke" ? "danger" : undefined}
      label={t(step)}
      lead={t(`${step}Lead`)}
      submit={t(step)}
      action={endLinksAction}
      fixed={{ linkIds: [...keys], renew: step === "replace" }}
      onDone={report}
    />
  ))
}
