import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PastImports } from "@/app/(office)/history/past-imports"
import { Importer } from "@/components/core/imports/importer"
import { GUESTS } from "@/lib/logistics/lodging/rules/import/guests"
import { HOTEL_ROOMS } from "@/lib/logistics/lodging/rules/import/rooms"
import type { LodgingImport } from "@/lib/logistics/lodging/schema/inputs"
import { deskOf, type LodgingPageProps } from "../_components/frame"
import { importLodgingFileAction, previewLodgingFileAction } from "../actions"

const whatOf = async ({ searchParams }: LodgingPageProps): Promise<LodgingImport> =>
  (await searchParams).what === "guests" ? "guests" : "rooms"

export async function generateMetadata(props: LodgingPageProps) {
  return { title: (await getTranslations("lodging"))(`import.${await whatOf(props)}`) }
}

export default async function ImportPage(props: LodgingPageProps) {
  const pageData = await deskOf(props)
  if (!pageData.mayEdit) notFound()
  const what = await whatOf(props)
  const { action, name } = what === "guests" ? GUESTS : HOTEL_ROOMS
  const eventId = pageData.event.id
  const t = await getTranslations("lodging")
  return (
    <Importer
      key={what}
      title={t(`import.${what}`)}
      lead={t(`import.lead.${what}`)}
      back={{ href: `/events/${eventId}/lodging`, label: t("import.toPlan") }}
      preview={previewLodgingFileAction}
      confirm={importLodgingFileAction}
      to={{ eventId, what }}
    >
      <PastImports area="lodging" action={action} list={name} eventId={eventId} />
    </Importer>
  )
}
