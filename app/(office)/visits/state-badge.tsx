import { useTranslations } from "next-intl"
import { Badge, type Tone } from "@/components/ui/badge"
import type { VisitState } from "@/lib/visits/schema"

const TONES: Record<VisitState, Tone> = {
  preparing: "neutral",
  asked: "blue",
  returned: "amber",
  approved: "pine",
  settled: "pine",
  cancelled: "neutral",
}

export function StateBadge({ state }: { state: VisitState }) {
  const t = useTranslations("visits")
  return (
    <Badge tone={TONES[state]} mark>
      {t(`states.${state}`)}
    </Badge>
  )
}
