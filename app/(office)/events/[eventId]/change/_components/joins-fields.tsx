"use client"

import { useTranslations } from "next-intl"
import { type ReactElement, useState } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { SelectField, TextField } from "@/components/ui/field"
import { FIELDS, SEXES } from "@/lib/core/people/schema/fields"
import { NO_WORDS, Options, TypedFields, typedFor } from "./typed-fields"
import type { ChangeFormProps, Choice, Saving } from "./types"

/** Who joins. A guest is offered the rostrum. */
export function JoinsFields({
  eventId,
  address,
  needsApprover,
  categories,
  groups,
  tableNames,
  footer,
  onSave,
}: ChangeFormProps & Saving): ReactElement {
  const t = useTranslations("lateChange")
  const people = useTranslations("people")
  const assembly = useAssembly()
  const offered = (choices: readonly Choice[], wanted = ""): string | undefined =>
    choices.find(({ value }) => value === wanted)?.value
  const [own, setOwn] = useState({
    name: address.name ?? "",
    sex: String(SEXES.find((sex) => sex === address.sex) ?? ""),
    category: offered(categories, address.category) ?? offered(categories, "DEPUTY") ?? categories[0]?.value ?? "",
    groupId: offered(groups, address.groupId) ?? "",
    post: address.post ?? "",
    rank: address.rank ?? "",
  })
  const [words, setWords] = useState({ ...NO_WORDS, phone: address.phone ?? "" })
  const [details, setDetails] = useState({ unit: "", tableName: "" })
  const guest = own.category === "INVITED"
  const text = (field: "name" | "post", max: number) => (
    <TextField
      autoFocus={field === "name"}
      label={field === "name" ? t("joins.name") : people("outsideCongress.post")}
      value={own[field]}
      maxLength={max}
      required={field === "name"}
      onChange={(event) => setOwn({ ...own, [field]: event.target.value })}
    />
  )
  return (
    <form
      className="grid items-start gap-3 sm:grid-cols-3"
      onSubmit={(event) => {
        event.preventDefault()
        onSave({ ...own, details, rank: guest ? own.rank : "", ...typedFor("joins", words) })
      }}
    >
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
      <TextField
        label={people("outsideCongress.unit")}
        value={details.unit}
        maxLength={FIELDS.unit.limit}
        onChange={({ target }) => setDetails({ ...details, unit: target.value })}
      />
      {text("post", 100)}
      {tableNames.length > 0 ? (
        <SelectField
          label={people("outsideCongress.tableName")}
          value={details.tableName}
          onChange={({ target }) => setDetails({ ...details, tableName: target.value })}
        >
          <option value="">—</option>
          <Options choices={tableNames.map((value) => ({ value, label: value }))} />
        </SelectField>
      ) : null}
      <TypedFields {...{ eventId, needsApprover, words }} what="joins" onChange={setWords} />
      <div className="col-span-full">{footer(own.name.trim() !== "")}</div>
    </form>
  )
}
