import { useTranslations } from "next-intl"
import { Badge } from "@/components/ui/badge"
import type { ShownPhase } from "@/lib/core/meeting-state/rules"

const TONES = {
  notBegun: "neutral",
  doorsOpen: "blue",
  inSession: "pine",
  reopened: "amber",
  closed: "neutral",
} as const

/** The state of a meeting in one word. `shown` comes from `phaseAt`. */
export function PhaseBadge({ shown: { phase, byClock }, className }: { shown: ShownPhase; className?: string }) {
  const t = useTranslations("meetingState")
  return (
    <Badge mark tone={TONES[phase]} className={className}>
      {byClock ? t("byClock", { phase }) : t(`phase.${phase}`)}
    </Badge>
  )
}
