import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { eventFor } from "@/lib/core/events/queries/access"
import { isVisit } from "@/lib/core/events/schema"
import { mayKeepFollowUp } from "@/lib/follow-up/follow-up/policy"
import { itemChoices } from "@/lib/follow-up/follow-up/queries/item-page"
import { ledgerView } from "@/lib/follow-up/follow-up/schema/views"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import type { SearchParams } from "../../directory/_components/frame"
import { ItemForm } from "../_components/item-form"

export async function generateMetadata() {
  return { title: (await getTranslations("followUp"))("form.title") }
}

export default async function NewItemPage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  if (!mayKeepFollowUp(actor)) notFound()
  const t = await getTranslations("followUp")
  const { event } = (await eventFor(actor, ledgerView.parse(await searchParams).visit)) ?? {}
  const visit = event && isVisit(event) ? { id: event.id, title: event.title } : undefined
  const back = <LinkButton href={visit ? `/visits/${visit.id}` : "/follow-up"}>{t("cancel")}</LinkButton>
  return (
    <>
      <PageHead title={t("form.title")} lead={t("form.lead")} actions={back} />
      <Panel padded className="max-w-3xl">
        <ItemForm choices={await itemChoices(actor, clock.now())} userId={actor.id} visit={visit} />
      </Panel>
    </>
  )
}
