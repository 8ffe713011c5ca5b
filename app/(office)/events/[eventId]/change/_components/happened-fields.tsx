"use client"

import { useTranslations } from "next-intl"
import { type ReactNode, useState } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { ApproverField } from "@/components/core/notices/approver-field"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { Button } from "@/components/ui/button"
import { SelectField, TextField } from "@/components/ui/field"
import { PreviewInputs } from "@/components/ui/preview-scope"
import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { FIELDS, SEXES } from "@/lib/core/people/schema/fields"
import type { WhatHappened } from "@/lib/workflows/late-change/schema"
import type { Choice } from "./types"

type Joins = Record<"name" | "sex" | "category" | "groupId" | "post" | "rank", string>
type Props = {
  categories: readonly Choice[]
  groups: readonly Choice[]
  /** As it stands in the address. */
  address: Readonly<Record<string, string>>
  onShow: (joins: Joins) => void
  /** The fields that are typed and never stand in the address. */
  children: ReactNode
}

const askedBy = (joins: Joins): Joins => ({
  ...joins,
  name: joins.name.trim(),
  rank: joins.category === "INVITED" ? joins.rank : "",
})

/** Who joins: the page works out where they sit once their name and group are known. A guest is offered the rostrum. */
export function JoinsFields({ categories, groups, address, onShow, children }: Props) {
  const t = useTranslations("lateChange")
  const people = useTranslations("people")
  const assembly = useAssembly()
  const { name = "", sex = "", category = "DEPUTY", groupId = "", post = "", rank = "" } = address
  const previewed: Joins = { name, sex, category, groupId, post, rank }
  const [own, setOwn] = useState(previewed)
  const guest = own.category === "INVITED"
  const text = (field: "name" | "post", max: number) => (
    <TextField
      autoFocus={field === "name"}
      label={t(`joins.${field}`)}
      value={own[field]}
      maxLength={max}
      required={field === "name"}
      onChange={(event) => setOwn({ ...own, [field]: event.target.value })}
    />
  )
  return (
    <form
      className="grid items-end gap-3 sm:grid-cols-3"
      onSubmit={(event) => {
        event.preventDefault()
        onShow(askedBy(own))
      }}
    >
      <PreviewInputs current={askedBy(own)} previewed={askedBy(previewed)} />
      {text("name", 50)}
      {assembly === "congress" ? (
        <SelectField
          label={people("fields.sex")}
          value={own.sex}
          onChange={(event) => setOwn({ ...own, sex: event.target.value })}
        >
          <option value="">—</option>
          <Options choices={SEXES.map((value) => ({ value, label: people(`sex.${value}`) }))} />
        </SelectField>
      ) : null}
      <SelectField
        label={t("joins.category")}
        value={own.category}
        onChange={(event) => setOwn({ ...own, category: event.target.value })}
      >
        <Options choices={categories} />
      </SelectField>
      {guest ? (
        <TextField
          type="number"
          min={1}
          max={9999}
          label={t("joins.rank")}
          placeholder={t("joins.noRank")}
          value={own.rank}
          onChange={(event) => setOwn({ ...own, rank: event.target.value })}
        />
      ) : null}
      {assembly === "congress" || groups.length > 0 ? (
        <SelectField
          label={t("joins.group", { assembly })}
          value={own.groupId}
          onChange={(event) => setOwn({ ...own, groupId: event.target.value })}
        >
          <option value="">{t("joins.noGroup")}</option>
          <Options choices={groups} />
        </SelectField>
      ) : null}
      {text("post", 100)}
      {children}
      <div>
        <Button type="submit" disabled={own.name.trim() === ""}>
          {t("joins.show")}
        </Button>
      </div>
    </form>
  )
}

/** What is typed about a person; the page needs none of it to work out the change. */
export type TypedWords = Record<
  "reason" | "approvedBy" | "name" | "post" | "phone" | "email" | "diet" | "accessNeeds",
  string
>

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
