import { getTranslations } from "next-intl/server"
import { Panel } from "@/components/ui/panel"
import { officeDay } from "@/lib/core/directory/queries/today"
import { handlingsOfItem } from "@/lib/deputies/replies/queries/pages"
import type { UserActor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { HandlingTable } from "./parts"

/** On an item's page: where each of its units stands. Nothing before the hand-over. */
export async function ItemHandling({ actor, itemId }: { actor: UserActor; itemId: string }) {
  const rows = await handlingsOfItem(actor, itemId)
  if (rows.length === 0) return null
  const t = await getTranslations("replies")
  return (
    <Panel title={t("pages.handling")} aside={t("list.ofItem")}>
      <HandlingTable ofOneItem rows={rows} today={await officeDay(clock.now())} />
    </Panel>
  )
}
