import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PageHead } from "@/components/ui/page-head"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { rosterFor } from "@/lib/core/people/queries/roster"
import { columnsInUse } from "@/lib/core/people/rules/roster-view"
import { requireActor } from "@/lib/platform/auth"
import { offersChangePreview } from "@/lib/workflows/late-change/queries/offered"
import { EditPerson } from "../edit-person"

export async function generateMetadata() {
  return { title: (await getTranslations("people"))("form.newTitle") }
}

export default async function NewPersonPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { eventId } = await params
  const roster = await rosterFor(actor, eventId)
  if (!roster?.mayEdit) notFound()
  const t = await getTranslations("people")
  return (
    <>
      <PageHead title={t("form.newTitle")} />
      <EditPerson
        eventId={eventId}
        person={null}
        groups={roster.groups}
        inUse={columnsInUse(roster.rows)}
        listedNames={hasGuestList(roster.event) ? [...new Set(roster.rows.map(({ name }) => name))] : undefined}
        offersPreview={await offersChangePreview(actor, eventId)}
      />
    </>
  )
}
