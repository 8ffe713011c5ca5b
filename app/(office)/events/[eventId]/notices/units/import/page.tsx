import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PastImports } from "@/app/(office)/history/past-imports"
import { requireActor } from "@/lib/platform/auth"
import { answerableBy } from "@/lib/session/unit-receipts/queries/units"
import { RECEIPTS } from "@/lib/session/unit-receipts/rules/list"
import { RepliesImport } from "./replies-import"

export async function generateMetadata() {
  return { title: (await getTranslations("unitReceipts"))("import") }
}

export default async function ImportRepliesPage({ params }: { params: Promise<{ eventId: string }> }) {
  const { eventId } = await params
  if (!(await answerableBy(await requireActor(), eventId))) notFound()
  return (
    <RepliesImport eventId={eventId}>
      <PastImports area="units" action={RECEIPTS.action} eventId={eventId} />
    </RepliesImport>
  )
}
