import { useTranslations } from "next-intl"
import { Badge, type Tone } from "@/components/ui/badge"
import type { VisitState } from "@/lib/logistics/visits/schema"

const TONES: Record<VisitState, Tone> = {
  preparing: "neutral",
  asked: "blue",
  returned: "amber",
  approved: "pine",
  settled: "pine",
  cancelled: "neutral",
}

/** `outgrown`: more come, or it costs more, than was approved. */
export function StateBadge({ state, outgrown = false }: { state: VisitState; outgrown?: boolean }) {
  const t = useTranslations("visits")
  const isWanted = outgrown && state === "approved"
  return (
    <Badge tone={isWanted ? "amber" : TONES[state]} mark>
      {t(`states.${isWanted ? "outgrown" : state}`)}
    </Badge>
  )
}
