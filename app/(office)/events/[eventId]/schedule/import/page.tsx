import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { Importer } from "@/components/core/imports/importer"
import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { SCHEDULE } from "@/lib/core/meetings/rules/import/list"
import { requireActor } from "@/lib/platform/auth"
import { PastImports } from "../../../../history/past-imports"
import { confirmScheduleAction, previewScheduleAction } from "./actions"

export async function generateMetadata() {
  return { title: (await getTranslations("schedule"))("import") }
}

export default async function ScheduleImportPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { eventId } = await params
  const access = await eventFor(actor, eventId)
  if (!access || !mayEditArea(actor, access.membership, "meetings")) notFound()
  const t = await getTranslations("schedule")
  return (
    <Importer
      title={t("import")}
      lead={(await getTranslations("exchange"))("lead")}
      back={{ href: `/events/${eventId}/schedule`, label: t("importing.back") }}
      accept=".xml,.json,.ics"
      preview={previewScheduleAction}
      confirm={confirmScheduleAction}
      to={{ eventId }}
    >
      <PastImports area="meetings" action={SCHEDULE.action} eventId={eventId} />
    </Importer>
  )
}
