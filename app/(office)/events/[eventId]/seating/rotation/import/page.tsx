import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PastImports } from "@/app/(office)/history/past-imports"
import { Importer } from "@/components/core/imports/importer"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { mayEditArea, maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { keptForExport } from "@/lib/core/imports/rules/kept"
import { requireActor } from "@/lib/platform/auth"
import { keptSeatsOf } from "@/lib/seating/queries/history-import"
import { HISTORY } from "@/lib/seating/rules/rotation/import/list"
import { confirmHistoryAction, previewHistoryAction } from "../actions"

export async function generateMetadata() {
  return { title: (await getTranslations("rotation"))("importPage.title") }
}

export default async function HistoryImportPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { eventId } = await params
  const access = await eventFor(actor, eventId)
  if (!access || !mayEditArea(actor, access.membership, "seating")) notFound()
  const t = await getTranslations("rotation")
  const seats = await keptSeatsOf(access.event)
  const kept = maySeePersonalData(actor, access.membership) ? keptForExport(seats) : []
  const fields = ["name", "group", "unit", "session", "row", "rows", "fromCentre"] as const
  const rows = seats.map((seat) => {
    const { personId, name, groupName, unit, session, row, rows: all, fromCentre } = seat
    const cells = [name, groupName, unit, session, row, all, fromCentre < 0 ? "" : fromCentre]
    return { key: `${personId} ${session}`, cells: [...cells, ...kept.map(({ cell }) => cell(seat))] }
  })
  const columns = [...fields.map((field) => t(`importPage.fields.${field}`)), ...kept.map(({ header }) => header)]
  return (
    <Importer
      title={t("importPage.title")}
      lead={t("importPage.lead")}
      back={{ href: `/events/${eventId}/seating/rotation`, label: t("importPage.back") }}
      to={{ eventId }}
      preview={previewHistoryAction}
      confirm={confirmHistoryAction}
    >
      <PastImports area="seat-history" action={HISTORY.action} eventId={eventId} />
      {rows.length > 0 ? (
        <Panel title={t("importPage.stored")}>
          <List alwaysTools label={t("importPage.stored")} columns={columns} rows={rows} />
        </Panel>
      ) : null}
    </Importer>
  )
}
