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

type Props = { state: VisitState; late: boolean; owedFen: number; outgrown?: boolean }

/** `late`: approved after it began. `outgrown`: more come, or it costs more, than was approved. */
export function StateBadge({ state, late, owedFen, outgrown = false }: Props) {
  const t = useTranslations("visits")
  const ofApproval = outgrown ? "outgrown" : late ? "approvedLate" : null
  const ofMoney = owedFen > 0 ? "toCollect" : owedFen < 0 ? "toRefund" : null
  const flaw = state === "approved" ? ofApproval : state === "settled" ? ofMoney : null
  return (
    <Badge tone={flaw ? "amber" : TONES[state]} mark>
      {t(`states.${flaw ?? state}`)}
    </Badge>
  )
}
