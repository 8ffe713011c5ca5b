import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PastImports } from "@/app/(office)/history/past-imports"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { EVENT_PEOPLE } from "@/lib/core/people/rules/import/list"
import { requireActor } from "@/lib/platform/auth"
import { PeopleImport } from "./people-import"

export async function generateMetadata() {
  return { title: (await getTranslations("people"))("import.title") }
}

export default async function PeopleImportPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { eventId } = await params
  const access = await eventFor(actor, eventId)
  if (!access || !mayEditArea(actor, access.membership, "people")) notFound()
  return (
    <PeopleImport eventId={eventId}>
      <PastImports area="people" action={EVENT_PEOPLE.action} eventId={eventId} />
    </PeopleImport>
  )
}
