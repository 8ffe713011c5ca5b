import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { groupListFor } from "@/lib/core/people/queries/groups"
import { requireActor } from "@/lib/platform/auth"
import { GroupDesk } from "./group-desk"

type Props = { params: Promise<{ eventId: string }> }

async function titleOf({ params }: Props): Promise<string> {
  const { event } = (await eventFor(await requireActor(), (await params).eventId)) ?? notFound()
  return (await getTranslations("people"))("groups.title", { assembly: assemblyOf(event) })
}

export async function generateMetadata(props: Props) {
  return { title: await titleOf(props) }
}

export default async function GroupsPage({ params }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  const found = await groupListFor(actor, eventId)
  if (!found) notFound()
  const t = await getTranslations("people")
  return (
    <>
      <PageHead
        title={await titleOf({ params })}
        lead={t("groups.lead")}
        actions={<LinkButton href={`/events/${eventId}/people`}>{t("form.back")}</LinkButton>}
      />
      <GroupDesk eventId={eventId} groups={found.groups} mayEdit={found.mayEdit} />
    </>
  )
}
