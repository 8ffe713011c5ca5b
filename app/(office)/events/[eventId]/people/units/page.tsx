import type { Metadata } from "next"
import { notFound, redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { StepButtons } from "@/app/(office)/history/step-buttons"
import { PageHead } from "@/components/ui/page-head"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { countsText } from "@/lib/workflows/placeholders/rules/counts-text"
import { loadUnitTable } from "@/lib/workflows/unit-table/queries/table"
import { Places } from "./places"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("unitTable"))("title") }
}

export default async function EventUnitsPage({
  params,
}: {
  params: Promise<{ eventId: string }>
}): Promise<ReactElement> {
  const { eventId } = await params
  const actor = await requireActor()
  const table = (await loadUnitTable(actor, eventId, clock.now())) ?? notFound()
  if (table.meetingId) redirect(`/meetings/${table.meetingId}/units`)
  const t = await getTranslations("unitTable")
  return (
    <>
      <PageHead
        title={t("title")}
        lead={countsText(table.rows, t)}
        actions={<StepButtons area="placeholders" eventId={eventId} />}
      />
      <Places actor={actor} table={table} />
    </>
  )
}
