import { getTranslations } from "next-intl/server"
import { Importer } from "@/components/core/imports/importer"
import { SUGGESTION_LEDGER } from "@/lib/deputies/replies/rules/ledger/list"
import { atDesk } from "@/lib/deputies/suggestions/queries/desk"
import { requireActor } from "@/lib/platform/auth"
import { PastImports } from "../../history/past-imports"
import { NotAtDesk } from "../_components/not-at-desk"
import { importSuggestionLedgerAction, previewSuggestionLedgerAction } from "../handling/actions"

export async function generateMetadata() {
  return { title: (await getTranslations("replies"))("import.title") }
}

export default async function LedgerImportPage() {
  if (!(await atDesk(await requireActor()))) return <NotAtDesk />
  const t = await getTranslations("replies")
  return (
    <Importer
      title={t("import.title")}
      lead={t("import.lead")}
      back={{ href: "/suggestions/handling", label: t("import.toLedger") }}
      preview={previewSuggestionLedgerAction}
      confirm={importSuggestionLedgerAction}
    >
      <PastImports area="replies" action={SUGGESTION_LEDGER.action} />
    </Importer>
  )
}
