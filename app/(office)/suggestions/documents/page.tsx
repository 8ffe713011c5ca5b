import { redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { deskForm } from "@/lib/deputies/suggestions/queries/pages"
import { DOCUMENTS } from "@/lib/deputies/suggestions/rules/documents"
import { deskView } from "@/lib/deputies/suggestions/schema/inputs"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { MAX_BATCH_FILES, MAX_FILE_BYTES } from "@/lib/platform/xlsx/limits"
import type { SearchParams } from "../../directory/_components/frame"
import { PastImports } from "../../history/past-imports"
import { DocumentsImport } from "./documents-import"

export async function generateMetadata() {
  return { title: (await getTranslations("suggestions"))("documents.title") }
}

export default async function DocumentsPage({ searchParams }: { searchParams: SearchParams }) {
  const intakeId = deskView.parse(await searchParams).intake
  const form = await deskForm(await requireActor(), { intakeId }, clock.now())
  if (!form) redirect("/suggestions")
  const { id, title } = form.intake
  return (
    <DocumentsImport intake={{ id, title }} limits={{ most: MAX_BATCH_FILES, limitMb: MAX_FILE_BYTES / 2 ** 20 }}>
      <PastImports area="suggestions" action={DOCUMENTS.action} />
    </DocumentsImport>
  )
}
