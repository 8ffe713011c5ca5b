import type { Translator } from "next-intl"
import { messageOfData } from "@/lib/kernel/sentence"
import type { PersonValues } from "../schema"
import { type FieldName, fieldOf } from "../schema/fields"

/** A stored value as text: 男, 是, 清真. An empty value is "". `t`: the messages of `people`. */
export function fieldText(
  field: FieldName,
  value: PersonValues[FieldName] | undefined,
  t: Translator<"people">,
): string {
  const { kind, coded, choices } = fieldOf(field)
  if (kind === "tick") return value === true ? t("yes") : ""
  if (kind === "number") return value ? String(value) : ""
  const text = String(value ?? "")
  return coded && text !== "" && choices?.includes(text) ? messageOfData(t, `${field}.${text}`) : text
}
