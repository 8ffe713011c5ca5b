"use client"

import { useTranslations } from "next-intl"
import { useAssembly } from "@/components/core/events/assembly"
import { ApproverField } from "@/components/core/notices/approver-field"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { TextField } from "@/components/ui/field"
import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { FIELDS } from "@/lib/core/people/schema/fields"
import type { WhatHappened } from "@/lib/workflows/late-change/schema"
import type { Choice } from "./types"

/** What is typed about a person, and never stands in the address. */
export type TypedWords = Record<
  "reason" | "approvedBy" | "name" | "post" | "phone" | "email" | "diet" | "accessNeeds",
  string
>

export const NO_WORDS: TypedWords = {
  reason: "",
  approvedBy: "",
  name: "",
  post: "",
  phone: "",
  email: "",
  diet: "",
  accessNeeds: "",
}

/** What is typed for each kind of change. */
const TYPED: Partial<Record<WhatHappened["what"], readonly (keyof TypedWords)[]>> = {
  leave: ["reason", "approvedBy"],
  substitute: ["name", "post", "phone", "email", "diet", "accessNeeds", "reason", "approvedBy"],
  joins: ["phone", "email", "diet", "accessNeeds"],
  details: ["name", "post"],
}

/** The typed words that belong to this kind of change. */
export const typedFor = (what: WhatHappened["what"], words: TypedWords): Partial<TypedWords> =>
  Object.fromEntries((TYPED[what] ?? []).map((field) => [field, words[field]]))

type TypedProps = {
  eventId: string
  needsApprover: boolean
  what: WhatHappened["what"]
  words: TypedWords
  onChange: (words: TypedWords) => void
}

const LIMITS = {
  reason: 500,
  name: 50,
  post: 100,
  phone: 40,
  email: 200,
  diet: FIELDS.diet.limit,
  accessNeeds: FIELDS.accessNeeds.limit,
} as const

export function TypedFields({ eventId, needsApprover, what, words, onChange }: TypedProps) {
  const t = useTranslations("lateChange")
  const { needsLeaveReason, needsSubstitutePost, followsCongressRules, asksSubstituteDetails } =
    ASSEMBLIES[useAssembly()]
  const required =
    what === "leave" && needsLeaveReason
      ? ["reason"]
      : what === "substitute"
        ? ["name", ...(needsSubstitutePost ? ["post"] : [])]
        : []
  const fields = (TYPED[what] ?? [])
    .filter((field) => field !== "approvedBy" || needsApprover || followsCongressRules)
    .filter((field) => asksSubstituteDetails || (field !== "diet" && field !== "accessNeeds"))
  const labels = {
    reason: t("reason"),
    approvedBy: t("approvedBy"),
    phone: t("substitute.phone"),
    email: t("substitute.email"),
    diet: t("substitute.diet"),
    accessNeeds: t("substitute.accessNeeds"),
    name: t(what === "details" ? "details.name" : "substitute.name"),
    post: t(what === "details" ? "details.post" : "substitute.post"),
  }
  return fields.map((field) => {
    const Field = field === "phone" ? PhoneField : TextField
    return field === "approvedBy" ? (
      <ApproverField
        key={field}
        eventId={eventId}
        name={field}
        label={labels[field]}
        required={needsApprover}
        hint={needsApprover ? undefined : t("approvedByHint")}
        value={words.approvedBy}
        onChange={(approvedBy) => onChange({ ...words, approvedBy })}
      />
    ) : (
      <Field
        key={field}
        type={field === "email" ? field : "text"}
        name={field}
        required={required.includes(field)}
        label={labels[field]}
        value={words[field]}
        maxLength={LIMITS[field]}
        onChange={(event) => onChange({ ...words, [field]: event.target.value })}
      />
    )
  })
}

export const Options = ({ choices }: { choices: readonly Choice[] }) => (
  <>
    {choices.map(({ value, label }) => (
      <option key={value} value={value}>
        {label}
      </option>
    ))}
  </>
)
