"use client"

import { Picker } from "@/components/core/directory/picker"
import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { possibleCategories } from "@/lib/core/people/rules/categories"
import { personCandidate } from "@/lib/seating/rules/person-candidate"
import { TRAITS, type Who } from "@/lib/seating/schema/constraint"
import type { ConstraintsDto } from "@/lib/seating/schema/constraints-page"
import { useSeatingWords } from "../seat-editor/use-words"
import { TickList } from "./tick-list"
import { useConstraintWords } from "./use-constraint-words"

/** Selects people by name, category, delegation or property. People in any of these match. */
export function WhoFields({
  plan,
  value,
  onChange,
}: {
  plan: ConstraintsDto
  value: Who
  onChange: (who: Who) => void
}) {
  const { t, assembly } = useConstraintWords(plan)
  const traits = TRAITS.filter(
    (trait) => ASSEMBLIES[assembly].followsCongressRules || (trait !== "head" && trait !== "deputyHead"),
  )
  const { category } = useSeatingWords()
  return (
    <fieldset className="m-0 grid min-w-0 gap-3 border-0 p-0">
      <legend className="mb-1 font-semibold text-[15px]">{t("form.who")}</legend>
      <Picker
        many
        from={plan.people.map(personCandidate)}
        label={t("form.people")}
        value={value.people}
        onChange={(chosen) => onChange({ ...value, people: chosen.map(({ id }) => id) })}
      />
      <TickList
        legend={t("form.categories")}
        options={possibleCategories().map((code) => ({ value: code, label: category(code) }))}
        value={value.categories}
        onChange={(categories) => onChange({ ...value, categories })}
      />
      <TickList
        legend={t("form.groups", { assembly })}
        options={plan.groups.map((group) => ({ value: group.id, label: group.shortName }))}
        value={value.groups}
        onChange={(groups) => onChange({ ...value, groups })}
      />
      <TickList
        legend={t("form.traits")}
        options={traits.map((trait) => ({ value: trait, label: t(`traits.${trait}`) }))}
        value={value.traits}
        onChange={(traits) => onChange({ ...value, traits })}
      />
    </fieldset>
  )
}
