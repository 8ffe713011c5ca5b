import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { RoomsImport } from "@/components/core/venues/rooms-import"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { canEditVenues } from "@/lib/core/venues/queries/access"
import { requireActor } from "@/lib/platform/auth"
import { importRoomsAction, previewRoomsAction } from "../actions"

export async function generateMetadata() {
  return { title: (await getTranslations("venues"))("import.title") }
}

export default async function ImportRoomsPage() {
  const actor = await requireActor()
  if (!(await canEditVenues(actor))) notFound()
  const t = await getTranslations("venues")
  return (
    <>
      <PageHead
        title={t("import.title")}
        lead={t("import.lead")}
        actions={<LinkButton href="/venues">{t("back")}</LinkButton>}
      />
      <RoomsImport actions={{ preview: previewRoomsAction, run: importRoomsAction }} />
    </>
  )
}
