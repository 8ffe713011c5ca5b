"use client"

import { useTranslations } from "next-intl"
import { type FormEvent, useState } from "react"
import { RuleList, type SeverityChoices } from "@/components/core/severity/rule-list"
import { Button } from "@/components/ui/button"
import { CheckField } from "@/components/ui/field"
import { Callout } from "@/components/ui/panel"
import { useRefusalWords } from "@/components/ui/refusal-words"
import { useAction } from "@/components/ui/use-action"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { type EventSettings, mealTime } from "@/lib/core/events/schema"
import type { CheckLine } from "@/lib/core/findings/rules/find"
import { SEVERITY_CHOICES, type SeverityChoice } from "@/lib/kernel/severity"
import { updateRulesAction } from "./actions"
import { type MealDraft, MealFields, mealDrafts, mealOfDraft } from "./meal-fields"

type Props = { eventId: string; settings: EventSettings; checks: readonly CheckLine[] }

/** 规则轻重: the severity of every check in this event, with the meals and 换届 that some of them need. */
export function RulesForm({ eventId, settings, checks }: Props) {
  const t = useTranslations("rules")
  const words = useRefusalWords()
  const { run, busy, refusal } = useAction(updateRulesAction, { done: t("saved"), quiet: true })
  const [chosen, setChosen] = useState<SeverityChoices>(settings.severities)
  const [termChanges, setTermChanges] = useState(settings.termChanges)
  const [meals, setMeals] = useState<MealDraft[]>(() => mealDrafts(settings.meals))
  const wrong = meals.find((meal) => !mealTime.safeParse(mealOfDraft(meal)).success)

  const submit = (submitted: FormEvent<HTMLFormElement>) => {
    submitted.preventDefault()
    if (wrong) return
    const severities = Object.fromEntries(
      Object.entries(chosen).filter((pair): pair is [string, SeverityChoice] => pair[1] !== ""),
    )
    void run({ eventId, rules: { severities, termChanges, meals: meals.map(mealOfDraft) } })
  }

  return (
    <form method="post" onSubmit={submit}>
      {refusal ? <Callout tone="seal" title={words(refusal)} /> : null}
      <dl className="m-0 grid gap-x-6 gap-y-1 border-line border-b bg-paper px-4 py-3 text-[14px] sm:grid-cols-2">
        {SEVERITY_CHOICES.map((choice) => (
          <div key={choice} className="gap-2 sm:flex">
            <dt className="shrink-0 font-medium">{t(`severity.${choice}`)}</dt>
            <dd className="m-0 text-ink-2">{t(`severityHint.${choice}`)}</dd>
          </div>
        ))}
      </dl>
      <RuleList checks={checks} chosen={chosen} onChange={setChosen} />
      <div className="grid gap-5 p-4">
        {eventTraits({ settings }).followsCongressRules ? (
          <div>
            <CheckField
              label={t("termChanges")}
              checked={termChanges}
              onChange={(changed) => setTermChanges(changed.target.checked)}
            />
            <p className="m-0 text-[14px] text-ink-2">{t("termChangesHint")}</p>
          </div>
        ) : null}
        <MealFields meals={meals} onChange={setMeals} />
        {wrong ? (
          <p role="alert" className="m-0 text-[14px] text-seal">
            ⚠ {t("meal.wrong", { name: wrong.name })}
          </p>
        ) : null}
        <div>
          <Button type="submit" busy={busy} disabled={wrong !== undefined}>
            {t("save")}
          </Button>
        </div>
      </div>
    </form>
  )
}
