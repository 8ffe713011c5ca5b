import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { LEDGER_COLUMNS } from "@/lib/deputies/replies/rules/ledger/fields"
import { atDesk } from "@/lib/deputies/suggestions/queries/desk"
import { requireActor } from "@/lib/platform/auth"
import { NotAtDesk } from "../_components/not-at-desk"
import { LedgerImport } from "./ledger-import"

export async function generateMetadata() {
  return { title: (await getTranslations("replies"))("import.title") }
}

export default async function LedgerImportPage() {
  if (!(await atDesk(await requireActor()))) return <NotAtDesk />
  const t = await getTranslations("replies")
  return (
    <>
      <PageHead
        title={t("import.title")}
        actions={<LinkButton href="/suggestions/handling">{t("list.back")}</LinkButton>}
      />
      <LedgerImport
        fields={LEDGER_COLUMNS.map(({ key, required }) => ({ key, required, label: t(`fields.${key}`) }))}
      />
    </>
  )
}
