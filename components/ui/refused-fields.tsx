"use client"

import { useTranslations } from "next-intl"
import { createContext, type ReactNode } from "react"
import type { Refusal } from "@/lib/kernel/outcome"
import { limitRefusalAt } from "@/lib/kernel/refusal-text"
import { useRefusalWords } from "./refusal-words"

/** The errors of a form that was refused, by the names of its fields. */
export const FieldErrors = createContext<Readonly<Record<string, string>>>({})

/**
 * Shows a refusal at the fields inside that it names: the `fields` of bad input, or the one `input` of any other refusal. A field
 * takes part by its `name`. `prefix`: the path under which the fields are sent.
 */
export function RefusedFields({
  refusal,
  prefix = "",
  children,
}: {
  refusal: Refusal | null
  prefix?: string
  children: ReactNode
}) {
  const t = useTranslations("shell")
  const words = useRefusalWords()
  const errors: Record<string, string> = {}
  if (refusal?.code === "bad_input" && Array.isArray(refusal.fields))
    for (const name of refusal.fields) {
      const overLimit = limitRefusalAt(refusal, String(name))
      errors[String(name).replace(prefix, "")] = overLimit ? words(overLimit) : t("fieldWrong")
    }
  else if (refusal && typeof refusal.input === "string") errors[refusal.input] = words(refusal)
  return <FieldErrors value={errors}>{children}</FieldErrors>
}
