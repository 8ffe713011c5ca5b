"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { CopyButton } from "@/components/ui/copy-button"
import { Panel } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import { copySharedTextAction } from "./actions"

/** After a first notice in the group, each delegation's text with rooms, buses and seats can still be copied. */
export function UnitDetails({ round, units }: { round: string; units: readonly string[] }): ReactNode {
  const t = useTranslations("byHand")
  const copy = useAction(copySharedTextAction, { previews: true })
  const loadText = async (unit: string): Promise<string | null> => {
    const outcome = await copy.run({ round, unit, isRepeat: true })
    return outcome?.ok ? outcome.value : null
  }
  if (units.length === 0) return null
  return (
    <Panel padded title={t("unitDetails")}>
      <div className="flex flex-wrap gap-2">
        {units.map((unit) => (
          <CopyButton
            key={unit}
            tone="plain"
            label={unit}
            about={t("copyUnit")}
            text={() => loadText(unit)}
            done={t("copiedDetails")}
          />
        ))}
      </div>
    </Panel>
  )
}
