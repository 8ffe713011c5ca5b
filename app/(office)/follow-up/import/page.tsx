import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { Importer } from "@/components/core/imports/importer"
import { mayRunFollowUp } from "@/lib/follow-up/follow-up/policy"
import { LEDGER } from "@/lib/follow-up/follow-up/rules/import/list"
import { requireActor } from "@/lib/platform/auth"
import { PastImports } from "../../history/past-imports"
import { importItemsAction, previewItemsAction } from "../actions"

export async function generateMetadata() {
  return { title: (await getTranslations("followUp"))("import.title") }
}

export default async function LedgerImportPage() {
  if (!mayRunFollowUp(await requireActor())) notFound()
  const t = await getTranslations("followUp")
  return (
    <Importer
      title={t("import.title")}
      lead={t("import.lead")}
      back={{ href: "/follow-up?view=open", label: t("import.toLedger") }}
      preview={previewItemsAction}
      confirm={importItemsAction}
    >
      <PastImports area="follow-up" action={LEDGER.action} />
    </Importer>
  )
}
