import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { StepButtons } from "@/app/(office)/history/step-buttons"
import { mayRunDirectory } from "@/lib/core/directory/policy"
import { bodyFor } from "@/lib/core/directory/queries/bodies"
import { officeDay } from "@/lib/core/directory/queries/today"
import { bodyTitle } from "@/lib/core/directory/rules/words"
import { loadTerms } from "@/lib/core/events/queries/terms"
import { latestTermId } from "@/lib/core/events/rules/terms"
import { isCongressOffice } from "@/lib/kernel/office-profile"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { nextTermName } from "@/lib/workflows/terms/rules"
import type { BodyParams } from "../body-head"
import { TermImport } from "./term-import"

export async function generateMetadata() {
  return { title: (await getTranslations("directory"))("newTerm.title") }
}

export default async function NewTermPage({ params }: { params: BodyParams }) {
  const actor = await requireActor()
  const body = await bodyFor(actor, (await params).bodyId)
  if (!body || !mayRunDirectory(actor)) notFound()
  const latestId = latestTermId(await loadTerms(), body.id)
  const t = await getTranslations("directory")
  const day = await officeDay(clock.now())
  const ofYear = isCongressOffice() ? "" : t("newTerm.ofYear", { year: day.slice(0, 4) })
  const proposed = { term: nextTermName(body.term) || ofYear, day }
  // Undo stands on this page, because it deletes that of the new term.
  return (
    <TermImport
      key={latestId}
      bodyId={body.id}
      latestId={latestId}
      bodyName={bodyTitle(body)}
      proposed={proposed}
      undo={<StepButtons area="directory" />}
    />
  )
}
