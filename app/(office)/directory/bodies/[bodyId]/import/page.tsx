import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { membersPage } from "@/lib/core/directory/queries/body-pages"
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
  const t = await getTranslations("directory")
  return (
    <>
      <PageHead
        title={t("import.title")}
        lead={body.name}
        actions={<LinkButton href={`/directory/bodies/${body.id}`}>{t("back")}</LinkButton>}
      />
      <MembersImport bodyId={body.id} proposedDay={isEmpty ? "" : today} />
    </>
  )
}
