import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { Importer } from "@/components/core/imports/importer"
import { canEditVenues } from "@/lib/core/venues/queries/access"
import { VENUES } from "@/lib/core/venues/rules/import/list"
import { requireActor } from "@/lib/platform/auth"
import { PastImports } from "../../history/past-imports"
import { importRoomsAction, previewRoomsAction } from "../actions"

export async function generateMetadata() {
  return { title: (await getTranslations("venues"))("import.title") }
}

export default async function ImportRoomsPage() {
  const actor = await requireActor()
  if (!(await canEditVenues(actor))) notFound()
  const t = await getTranslations("venues")
  return (
    <Importer
      title={t("import.title")}
      lead={t("import.hint")}
      back={{ href: "/venues", label: t("back") }}
      preview={previewRoomsAction}
      confirm={importRoomsAction}
    >
      <PastImports area="venues" action={VENUES.action} />
    </Importer>
  )
}
