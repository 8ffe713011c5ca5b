"use client"

import { useTranslations } from "next-intl"
import type { FindingLine } from "@/components/core/findings/finding-list"
import { FindingsPanel } from "@/components/core/findings/findings-panel"
import type { WaiverActions } from "@/components/core/findings/waive-button"
import { useBackground } from "@/components/ui/use-background"

type Props = { event: { id: string; zone: string }; drawing: string; waiving: WaiverActions | null }

/** The findings of other pages below the board. They need all of the event, so a step on the board does not wait for them. */
export function OtherFindings({ event, drawing, waiving }: Props) {
  const t = useTranslations("findings")
  const lines = useBackground<FindingLine[]>(`/api/background/findings?event=${event.id}`, drawing)
  if (!lines?.length) return null
  return (
    <div className="mt-4">
      <FindingsPanel event={event} lines={lines} title={t("ofPage.schedule")} waiving={waiving} />
    </div>
  )
}
