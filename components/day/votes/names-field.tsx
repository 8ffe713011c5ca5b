"use client"

import { useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { type Candidate, candidatesNamed } from "@/lib/core/names/rules/candidates"
import { normaliseName } from "@/lib/core/names/rules/normalise"
import type { RollPerson } from "@/lib/day/attendance/schema/register"
import { namesInText } from "@/lib/day/votes/rules/pasted-names"

export type PersonToPick = Pick<RollPerson, "name" | "group" | "unit" | "category" | "member"> & {
  readonly searchKey: string
}

type Props = {
  name: string
  label: string
  hint: string
  people: readonly PersonToPick[]
  names: readonly string[]
  onChange: (names: string[]) => void
  /** Given where somebody who is not on the list may be named. */
  onOutsider?: (name: string) => void
}

// Begins the id of a pasted list. No name begins with a line break.
const SEVERAL = "\nseveral "

/** A list of names for `formValues`. It is sent also when it is empty. */
export const HiddenNames = ({ name, names }: { name: string; names: readonly string[] }) =>
  ["", ...new Set(names)].map((value) => <input key={value} type="hidden" name={`${name}[]`} value={value} />)

/** The Picker on the event's list, for a form that sends names. Several names can be pasted at once. */
export function NamesField({ name, label, hint, people, names, onChange, onOutsider }: Props) {
  const t = useTranslations("votes.form")
  const category = useTranslations("people.category")
  const from = people.map((person) => ({
    id: person.name,
    name: person.name,
    unit: [category(person.category), person.group, person.unit].filter(Boolean).join(" · "),
    searchKey: person.searchKey,
  }))
  const pasted = (text: string): Candidate | null => {
    const count = namesInText(text).length
    return count > 1 ? { id: SEVERAL + text, name: t("addAll", { count }), unit: t("addAllAside") } : null
  }
  const change = (chosen: Candidate[]): void => {
    const outsider = chosen.find(({ id }) => id === "")
    if (outsider) onOutsider?.(normaliseName(outsider.name))
    else
      onChange([
        ...new Set(chosen.flatMap(({ id }) => (id.startsWith(SEVERAL) ? namesInText(id.slice(SEVERAL.length)) : [id]))),
      ])
  }
  const field = `${name}[]`
  return (
    <Picker
      {...{ label, hint, from, pasted }}
      many
      outsider
      name={field}
      newName={onOutsider && field}
      value={candidatesNamed(names)}
      onChange={change}
    />
  )
}
