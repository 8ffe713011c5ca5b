import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { SCHEDULE } from "@/lib/core/meetings/rules/import/list"
import { requireActor } from "@/lib/platform/auth"
import { PastImports } from "../../../../history/past-imports"
import { ScheduleImporter } from "./schedule-importer"

export async function generateMetadata() {
  return { title: (await getTranslations("schedule"))("import") }
}

export default async function ScheduleImportPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { eventId } = await params
  const access = await eventFor(actor, eventId)
  if (!access || !mayEditArea(actor, access.membership, "meetings")) notFound()
  return (
    <ScheduleImporter eventId={eventId}>
      <PastImports area="meetings" action={SCHEDULE.action} eventId={eventId} />
    </ScheduleImporter>
  )
}
