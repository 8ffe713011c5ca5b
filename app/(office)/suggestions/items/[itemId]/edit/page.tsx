import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { deskForm } from "@/lib/deputies/suggestions/queries/pages"
import { textMark } from "@/lib/deputies/suggestions/rules/text"
import { ITEM_KINDS } from "@/lib/deputies/suggestions/schema/item"
import { enumerated } from "@/lib/kernel/listed"
import { fieldOfInstant } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { ItemForm } from "../../../_components/item-form"

export async function generateMetadata() {
  return { title: (await getTranslations("suggestions"))("desk.correct") }
}

export default async function CorrectSuggestionPage({ params }: { params: Promise<{ itemId: string }> }) {
  const form = await deskForm(await requireActor(), await params, clock.now())
  if (!form?.item) notFound()
  const t = await getTranslations("suggestions")
  const { item, intake, lead, signers, deputies, longestText, zone } = form
  const { id, kind, contact, delegation, handedInAt } = item
  const byStaff = item.enteredBy !== ""
  const receivedAt = handedInAt ? fieldOfInstant(handedInAt, zone) : ""
  const stored = {
    id,
    byStaff,
    seen: textMark(item.text),
    isDraft: item.state === "draft",
    byLink: item.signers.some(({ answer, onPaper }) => answer === "signed" && !onPaper),
    values: { ...item.text, kind, contact, delegation, lead, receivedAt, signers: enumerated(signers) },
  }
  const back = <LinkButton href={`/suggestions/items/${id}`}>{t("own.back")}</LinkButton>
  return (
    <>
      <PageHead title={t("desk.correct")} lead={intake.title} actions={back} />
      <ItemForm
        intakeId={intake.id}
        stored={stored}
        kinds={byStaff && item.number === "" && intake.kind !== "between" ? ITEM_KINDS : [kind]}
        deputies={deputies}
        longestText={longestText}
      />
    </>
  )
}
