import { getTranslations } from "next-intl/server"
import { LineTable } from "@/app/(office)/follow-up/_components/line-table"
import { LinkButton } from "@/components/ui/button"
import { Panel } from "@/components/ui/panel"
import { mayKeepFollowUp, mayReadFollowUp } from "@/lib/follow-up/follow-up/policy"
import { linesOfSource } from "@/lib/follow-up/follow-up/queries/item-page"
import type { UserActor } from "@/lib/kernel/actor"

/** What was promised on a visit, as follow-up items. */
export async function PromisesPanel({ actor, eventId, now }: { actor: UserActor; eventId: string; now: Date }) {
  if (!mayReadFollowUp(actor)) return null
  const t = await getTranslations("followUp")
  const add = (
    <LinkButton size="sm" href={`/follow-up/new?visit=${eventId}`}>
      {t("visit.add")}
    </LinkButton>
  )
  return (
    <Panel title={t("visit.title")} actions={mayKeepFollowUp(actor) ? add : null}>
      <LineTable {...(await linesOfSource(actor, eventId, now))} empty={t("visit.none")} />
    </Panel>
  )
}
