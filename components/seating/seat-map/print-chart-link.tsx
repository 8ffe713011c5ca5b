import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { LinkButton } from "@/components/ui/button"
import { mayTakeFiles } from "@/lib/core/events/policy"
import type { Actor } from "@/lib/kernel/actor"

type Props = { actor: Actor; eventId: string; meetingId: string }

/** Leads to the chart and cards of a meeting, or to a dinner's print set. That page warns if the published seats are behind the map. */
export async function PrintChartLink({ actor, eventId, meetingId }: Props): Promise<ReactNode> {
  if (!mayTakeFiles(actor)) return null
  const t = await getTranslations("seating")
  return (
    <LinkButton href={`/events/${eventId}/print?${new URLSearchParams({ meeting: meetingId })}`}>
      {t("print")}
    </LinkButton>
  )
}
