import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { requireActor } from "@/lib/platform/auth"
import { rankListFor } from "@/lib/workflows/start/queries/guide"
import { RanksForm } from "./ranks-form"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("start"))("ranks.enter") }
}

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<{ from?: string }> }

export default async function RanksPage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  const ranks = await rankListFor(actor, eventId)
  if (!ranks) notFound()
  const t = await getTranslations("start.ranks")
  const { from } = await searchParams
  const guide = from === "start" ? `/events/${eventId}/start` : from === "overview" ? `/events/${eventId}` : null
  return (
    <div className="max-w-3xl">
      <PageHead
        title={t("enter")}
        lead={t(ranks.mayEdit ? "lead" : "readOnly")}
        actions={
          <LinkButton href={guide ?? `/events/${eventId}/people`}>
            {t(from === "overview" ? "toOverview" : guide ? "toGuide" : "toList")}
          </LinkButton>
        }
      />
      <Panel padded>
        <RanksForm eventId={eventId} {...ranks} afterwards={guide} />
      </Panel>
    </div>
  )
}
