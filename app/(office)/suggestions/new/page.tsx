import { redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { deskForm } from "@/lib/deputies/suggestions/queries/pages"
import { deskView } from "@/lib/deputies/suggestions/schema/inputs"
import { ITEM_KINDS } from "@/lib/deputies/suggestions/schema/item"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import type { SearchParams } from "../../directory/_components/frame"
import { ItemForm } from "../_components/item-form"

export async function generateMetadata() {
  return { title: (await getTranslations("suggestions"))("desk.enter") }
}

export default async function NewSuggestionPage({ searchParams }: { searchParams: SearchParams }) {
  const form = await deskForm(
    await requireActor(),
    { intakeId: deskView.parse(await searchParams).intake },
    clock.now(),
  )
  if (!form) redirect("/suggestions")
  const t = await getTranslations("suggestions")
  const { intake, deputies, longestText } = form
  const back = <LinkButton href={`/suggestions?intake=${intake.id}`}>{t("desk.toList")}</LinkButton>
  return (
    <>
      <PageHead title={t("desk.enter")} lead={intake.title} actions={back} />
      <ItemForm
        intakeId={intake.id}
        kinds={intake.kind === "between" ? ["suggestion"] : ITEM_KINDS}
        deputies={deputies}
        longestText={longestText}
      />
    </>
  )
}
