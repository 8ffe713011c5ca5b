import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PastImports } from "@/app/(office)/history/past-imports"
import { Importer } from "@/components/core/imports/importer"
import { eventFor } from "@/lib/core/events/queries/access"
import { mayKeepRecords } from "@/lib/day/absence-rules/policy"
import { RECORDS } from "@/lib/day/absence-rules/rules/read/list"
import { requireActor } from "@/lib/platform/auth"
import { importRecordsAction, previewRecordsAction } from "../actions"

export async function generateMetadata() {
  return { title: (await getTranslations("absenceRules"))("import.title") }
}

export default async function RecordsImportPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { eventId } = await params
  const access = await eventFor(actor, eventId)
  if (!access || !mayKeepRecords(actor, access.membership)) notFound()
  const t = await getTranslations("absenceRules.import")
  return (
    <Importer
      title={t("title")}
      lead={t("lead")}
      back={{ href: `/events/${eventId}/absences`, label: t("back") }}
      preview={previewRecordsAction}
      confirm={importRecordsAction}
      to={{ eventId }}
    >
      <PastImports area="absence-rules" action={RECORDS.action} eventId={eventId} />
    </Importer>
  )
}
