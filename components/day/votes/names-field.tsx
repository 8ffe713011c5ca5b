"use client"

import { useTranslations } from "next-intl"
import { type Choice, PickBox } from "@/components/ui/pick-box"
import { nameKey, normaliseName } from "@/lib/core/names/rules/normalise"
import { keyMatcher } from "@/lib/core/names/rules/search"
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

const MOST_SHOWN = 8
// The ids of choices that are not one person of the list. No name begins with a line break.
const OUTSIDER = "\noutsider "
const SEVERAL = "\nseveral "

/** A list of names for `formValues`. It is sent also when it is empty. */
export const HiddenNames = ({ name, names }: { name: string; names: readonly string[] }) =>
  ["", ...new Set(names)].map((value) => <input key={value} type="hidden" name={`${name}[]`} value={value} />)

/** People picked from the event's list by name or initials. Among namesakes, Enter picks nobody. */
export function NamesField({ name, label, hint, people, names, onChange, onOutsider }: Props) {
  const t = useTranslations("votes.form")
  const category = useTranslations("people.category")
  const matching = (query: string): PersonToPick[] => {
    const matches = keyMatcher(query)
    const isExact = (person: PersonToPick) => Number(nameKey(person.name) === nameKey(query))
    return people.filter(({ searchKey }) => matches(searchKey)).sort((a, b) => isExact(b) - isExact(a))
  }
  const find = (query: string): Choice[] => {
    const found = matching(query)
    const several = found.length === 0 ? namesInText(query) : []
    const outsider =
      onOutsider && !/[、，,；;]/.test(query) ? [{ id: OUTSIDER + query, text: query, aside: t("outsider") }] : []
    return [
      ...(several.length > 1
        ? [{ id: SEVERAL + query, text: t("addAll", { count: several.length }), aside: t("addAllAside") }]
        : []),
      ...found
        .filter((person) => !names.includes(person.name))
        .slice(0, MOST_SHOWN)
        .map((person) => ({
          id: person.name,
          text: person.name,
          aside: [category(person.category), person.group, person.unit].filter(Boolean).join(" · "),
        })),
      ...(found.some((person) => nameKey(person.name) === nameKey(query)) ? [] : outsider),
    ]
  }
  const mustChoose = (query: string): boolean => {
    const [first, second] = matching(query).filter((person) => !names.includes(person.name))
    return first ? second !== undefined && nameKey(first.name) === nameKey(second.name) : namesInText(query).length < 2
  }
  const add = (id: string) => {
    if (id.startsWith(OUTSIDER)) return onOutsider?.(normaliseName(id.slice(OUTSIDER.length)))
    onChange([...new Set([...names, ...(id.startsWith(SEVERAL) ? namesInText(id.slice(SEVERAL.length)) : [id])])])
  }
  return (
    <div className="min-w-0">
      <HiddenNames name={name} names={names} />
      <PickBox
        label={label}
        placeholder={t("find")}
        chosen={[...new Set(names)].map((text) => ({ id: text, text }))}
        find={find}
        mustChoose={mustChoose}
        none={t("nobody")}
        unpicked={t("unpicked")}
        takeOut={(name) => t("takeOut", { name })}
        onAdd={add}
        onRemove={(id) => onChange(names.filter((other) => other !== id))}
      />
      <p className="mt-1 mb-0 text-ink-2 text-[13px]">{hint}</p>
    </div>
  )
}
