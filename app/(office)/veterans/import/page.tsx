import { getTranslations } from "next-intl/server"
import { Importer } from "@/components/core/imports/importer"
import { requireActor } from "@/lib/platform/auth"
import { rollFor } from "@/lib/veterans/queries/roll"
import { ROLL } from "@/lib/veterans/rules/import/list"
import { PastImports } from "../../history/past-imports"
import { NoRoll } from "../_components/no-roll"
import { importRollAction, previewRollAction } from "../actions"

export async function generateMetadata() {
  return { title: (await getTranslations("veterans"))("import.title") }
}

export default async function RollImportPage() {
  const actor = await requireActor()
  if (!(await rollFor(actor))) return <NoRoll actor={actor} />
  const t = await getTranslations("veterans")
  return (
    <Importer
      title={t("import.title")}
      lead={t("import.lead")}
      back={{ href: "/veterans", label: t("import.toRoll") }}
      preview={previewRollAction}
      confirm={importRollAction}
    >
      <PastImports area="veterans" action={ROLL.action} />
    </Importer>
  )
}
