import { useLocale, useTranslations } from "next-intl"
import { CheckField, TextAreaField } from "@/components/ui/field"
import { DayField } from "@/components/ui/when-field"
import type { AbsenceSettings } from "@/lib/core/events/schema/attendance"
import { SHIPPED_RULE_SETS } from "@/lib/day/absence-rules/rules/shipped"
import { absenceRuleText, conversionTexts } from "@/lib/day/absence-rules/rules/words"

/** The fields in which a body or an event chooses its absence rules. The form gets them as `settings`. */
export function RuleFields({ settings: { ruleSets, ownRules, termFrom } }: { settings: AbsenceSettings }) {
  const t = useTranslations("absenceRules")
  const locale = useLocale()
  return (
    <>
      {SHIPPED_RULE_SETS.map((set) => (
        <div key={set.id}>
          <CheckField
            name="settings.ruleSets[]"
            value={set.id}
            label={set.source}
            defaultChecked={ruleSets.includes(set.id)}
            className="font-medium"
          />
          <ul className="m-0 list-none pl-6 text-[14px] text-ink-2">
            {[
              ...conversionTexts(set, t, locale),
              ...set.rules.map((rule) => `${absenceRuleText(rule, t, locale)} → ${t(`outcome.${rule.action}`)}`),
            ].map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </div>
      ))}
      <DayField
        name="settings.termFrom"
        label={t("rules.termFrom")}
        hint={t("rules.termHint")}
        defaultValue={termFrom}
      />
      <TextAreaField
        name="settings.ownRules"
        label={t("rules.own")}
        placeholder={JSON.stringify({ id: "own", source: "…", rules: SHIPPED_RULE_SETS[0]?.rules })}
        defaultValue={ownRules}
      />
    </>
  )
}
