"use client"

import { useWarningTexts } from "@/components/cars/cars/use-warning-texts"
import { warningsOf } from "@/lib/cars/cars/rules/effects"
import type { CarPlan, Draft } from "@/lib/cars/cars/schema/trip"
import type { Desk } from "./use-desk"

/** What speaks against a draft. `plan` is the one that it was made from. */
export function DraftWarnings({ desk, plan, draft }: { desk: Desk; plan: CarPlan; draft: Draft }) {
  const texts = useWarningTexts()
  const unanswered = desk.reports.filter(({ subjectId }) => subjectId !== desk.pending?.draft.outage?.subjectId)
  return texts(warningsOf(plan, draft, unanswered)).map((text) => (
    <span key={text} className="block text-amber">
      ▲ {text}
    </span>
  ))
}
