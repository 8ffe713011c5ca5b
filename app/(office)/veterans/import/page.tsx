import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { requireActor } from "@/lib/platform/auth"
import { rollFor } from "@/lib/veterans/queries/roll"
import { VETERAN_COLUMNS } from "@/lib/veterans/rules/import/fields"
import { NoRoll } from "../_components/no-roll"
import { RollImport } from "./roll-import"

export async function generateMetadata() {
  return { title: (await getTranslations("veterans"))("import.title") }
}

export default async function RollImportPage() {
  const actor = await requireActor()
  if (!(await rollFor(actor))) return <NoRoll actor={actor} />
  const t = await getTranslations("veterans")
  return (
    <>
      <PageHead title={t("import.title")} actions={<LinkButton href="/veterans">{t("roll.back")}</LinkButton>} />
      <RollImport fields={VETERAN_COLUMNS.map(({ key, required }) => ({ key, required, label: t(`fields.${key}`) }))} />
    </>
  )
}
