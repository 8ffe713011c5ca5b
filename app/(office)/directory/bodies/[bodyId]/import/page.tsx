import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PastImports } from "@/app/(office)/history/past-imports"
import { membersPage } from "@/lib/core/directory/queries/body-pages"
import { MEMBERS } from "@/lib/core/directory/rules/import-lists"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import type { BodyParams } from "../body-head"
import { MembersImport } from "./members-import"

export async function generateMetadata() {
  return { title: (await getTranslations("directory"))("import.title") }
}

export default async function MembersImportPage({ params }: { params: BodyParams }) {
  const actor = await requireActor()
  const { body, today, isEmpty } =
    (await membersPage(actor, (await params).bodyId, directoryView.parse({}), clock.now())) ?? notFound()
  return (
    <MembersImport bodyId={body.id} bodyName={body.name} proposedDay={isEmpty ? "" : today}>
      <PastImports area="directory" action={MEMBERS.action} list={body.id} />
    </MembersImport>
  )
}
