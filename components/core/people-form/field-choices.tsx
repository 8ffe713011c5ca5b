"use client"

import { useTranslations } from "next-intl"
import { useAssembly } from "@/components/core/events/assembly"
import { ASSEMBLIES, type Assembly } from "@/lib/core/events/rules/assembly"
import { categoryLabel, offeredCategories } from "@/lib/core/people/rules/categories"
import { fieldText } from "@/lib/core/people/rules/field-text"
import type { GroupRow } from "@/lib/core/people/schema"
import { type FieldName, fieldOf } from "@/lib/core/people/schema/fields"

/** The options of a field. Empty for free text. Includes the current value even if it is not a standard choice. */
export function FieldChoices({
  field,
  value,
  groups,
}: {
  field: FieldName
  value: string
  groups: readonly GroupRow[]
}) {
  const t = useTranslations("people")
  const assembly = useAssembly()
  if (field === "category")
    return offeredCategories(assembly, [value]).map((category) => (
      <option key={category} value={category}>
        {categoryLabel(category, assembly, t)}
      </option>
    ))
  if (field === "groupName")
    return [{ id: "", name: t("none") }, ...groups].map(({ id, name }) => (
      <option key={id} value={id}>
        {name}
      </option>
    ))
  const { choices = [], blank } = fieldOf(field)
  const offered = [...new Set([...(blank === null ? [""] : []), ...choices, value])]
  return offered.map((choice) => (
    <option key={choice} value={choice}>
      {choice === "" ? t("none") : fieldText(field, choice, t)}
    </option>
  ))
}

/** True when the value is selected from a list. At an ordinary event a diet is typed. */
export const isChosen = (field: FieldName, assembly: Assembly = "congress"): boolean =>
  field === "diet"
    ? ASSEMBLIES[assembly].followsCongressRules
    : field === "groupName" || fieldOf(field).kind === "choice"
