"use client"

import { useTranslations } from "next-intl"
import { fieldText } from "@/lib/core/people/rules/field-text"
import { FIELD_NAMES, fieldOf } from "@/lib/core/people/schema/fields"

/** A value of the import's preview as the office says it: ("sex", "MALE") → 男; a tick taken away is 否. */
export function useValueWords(): (field: string, value: string) => string {
  const t = useTranslations("people")
  return (name, value) => {
    const field = FIELD_NAMES.find((candidate) => candidate === name)
    if (field === undefined) return value
    if (fieldOf(field).kind !== "tick") return fieldText(field, value === "0" ? "" : value, t)
    return value === "" ? "" : t(value === "true" ? "yes" : "no")
  }
}
