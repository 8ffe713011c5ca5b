import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { mayRunFollowUp } from "@/lib/follow-up/follow-up/policy"
import { LEDGER_COLUMNS } from "@/lib/follow-up/follow-up/rules/import/fields"
import { requireActor } from "@/lib/platform/auth"
import { LedgerImport } from "./ledger-import"

export async function generateMetadata() {
  return { title: (await getTranslations("followUp"))("import.title") }
}

export default async function LedgerImportPage() {
  if (!mayRunFollowUp(await requireActor())) notFound()
  const t = await getTranslations("followUp")
  const fields = LEDGER_COLUMNS.map((column) => ({
    key: column.key,
    required: "required" in column,
    label: t(`fields.${column.key}`),
  }))
  return (
    <>
      <PageHead title={t("import.title")} actions={<LinkButton href="/follow-up">{t("back")}</LinkButton>} />
      <LedgerImport fields={fields} />
    </>
  )
}
