import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { undoOrRedoAction } from "@/app/(office)/events/[eventId]/history/actions"
import { TurnButton } from "@/components/core/undo/turn-button"
import { Link } from "@/components/ui/link"
import { mayRunDirectory } from "@/lib/core/directory/policy"
import { bodyFor } from "@/lib/core/directory/queries/bodies"
import { officeDay } from "@/lib/core/directory/queries/today"
import { bodyTitle } from "@/lib/core/directory/rules/words"
import { loadTerms } from "@/lib/core/events/queries/terms"
import { latestTermId } from "@/lib/core/events/rules/terms"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { isCongressOffice } from "@/lib/kernel/office-profile"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { termStepFor } from "@/lib/workflows/terms/queries"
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
  const terms = await loadTerms()
  const latestId = latestTermId(terms, body.id)
  const bodyName = bodyTitle((await bodyFor(actor, latestId)) ?? body)
  const previousId = terms.find(({ id }) => id === latestId)?.previousId
  const stepId = previousId ? await termStepFor(actor, previousId) : null
  const t = await getTranslations("directory")
  const day = await officeDay(clock.now())
  const ofYear = isCongressOffice() ? "" : t("newTerm.ofYear", { year: day.slice(0, 4) })
  const proposed = { term: nextTermName(body.term) || ofYear, day }
  // Undo deletes the pages of the new term, so that term links to this page of the old one.
  const undo =
    stepId === null ? null : latestId === body.id ? (
      <Link href={`/directory/bodies/${previousId}/new-term`} className="self-start text-blue underline">
        {t("newTerm.toUndo")}
      </Link>
    ) : (
      <TurnButton
        eventId={OFFICE_ID}
        stepId={stepId}
        redo={false}
        what={bodyName}
        label={t("newTerm.undo")}
        turn={undoOrRedoAction}
      />
    )
  return (
    <TermImport
      key={latestId}
      bodyId={body.id}
      latestId={latestId}
      bodyName={bodyName}
      proposed={proposed}
      undo={undo}
    />
  )
}
