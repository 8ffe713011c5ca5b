"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { ActionButton } from "@/components/ui/action-form"
import { useEndedReport } from "@/components/workflows/links/ended-links"
import { replaceKnownLinksAction } from "./actions"

export function ReplaceButton({ userId, name }: { userId: string; name: string }): ReactNode {
  const t = useTranslations("links")
  const report = useEndedReport()
  return (
    <ActionButton
      tone="primary"
      label={t("left.replace")}
      about={name}
      action={replaceKnownLinksAction}
      input={{ userId }}
      onDone={report}
    />
  )
}
