"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Badge } from "@/components/ui/badge"
import { blocksPublishing } from "@/lib/kernel/severity"
import type { Finding } from "@/lib/schedule/conflicts/schema"

/** The number of conflicts, as in the page's header, and that of the warnings beside it. */
export function FindingCounts({ findings }: { findings: readonly Finding[] }): ReactNode {
  const t = useTranslations("schedule")
  const conflicts = findings.filter(blocksPublishing).length
  const warnings = findings.length - conflicts
  if (findings.length === 0) return null
  return (
    <>
      <Badge tone={conflicts > 0 ? "seal" : "neutral"}>{conflicts}</Badge>{" "}
      {warnings > 0 ? <Badge tone="amber">{t("findings.warnings", { count: warnings })}</Badge> : null}
    </>
  )
}
