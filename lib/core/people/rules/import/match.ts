import { isTitle } from "@/lib/core/names/rules/latin-names"
import { groupedBy } from "@/lib/kernel/grouped"
import type { ListedPerson } from "../../schema"
import { maskedPhone } from "../masked-phone"
import { differs } from "../same-person"
import { unitAndPost } from "../unit-and-post"
import type { Imported } from "./changes"
import type { Entry } from "./entry"
import { askWho, isStatedSingly, NEW_PERSON } from "./who"

const identity = (name: string, category: string, groupName: string, unit: string): string =>
  [name, category, groupName !== "" ? `g:${groupName}` : `u:${unit}`].join("\n")

/** Only what tells namesakes apart: the end of the phone number, or else the post. */
const candidate = ({ id, name, groupName, unit, post, phone }: ListedPerson): { id: string; label: string } => ({
  id,
  label: [name, groupName, unit, maskedPhone(phone).slice(-8) || post].filter(Boolean).join(" · "),
})

/** The rows that alone have the name of a single member, unless sex, delegation, or unit and phone together say that it is another. */
function soleBearers(sound: readonly Entry[], members: readonly ListedPerson[]): [Entry, ListedPerson][] {
  const bearers = groupedBy(members, ({ name }) => name)
  return [...groupedBy(sound, ({ values }) => values.name)].flatMap(([name, [entry, secondRow]]) => {
    const [member, namesake] = bearers.get(name) ?? []
    if (!entry || !member || secondRow || namesake) return []
    const isOther = (field: "sex" | "groupName" | "unit" | "phone"): boolean =>
      differs(entry.values[field], member[field])
    return isOther("sex") || isOther("groupName") || (isOther("unit") && isOther("phone")) ? [] : [[entry, member]]
  })
}

/** The rows that alone have the email and phone of one person. Colleagues may share both, so the first name must agree too. */
function renamed(sound: readonly Entry[], existing: readonly ListedPerson[]): [Entry, ListedPerson][] {
  const keyOf = ({ name, email, phone }: Entry["values"]): string =>
    email && phone ? [name.split(" ").find((word) => !isTitle(word)), email, phone].join("\n").toLowerCase() : ""
  const people = groupedBy(existing, keyOf)
  return [...groupedBy(sound, ({ values }) => keyOf(values))].flatMap(([key, [entry, secondRow]]) => {
    const [person, other] = people.get(key) ?? []
    return key !== "" && entry && person && !secondRow && !other ? [[entry, person]] : []
  })
}

/** True if both the number and the unit or post differ. A shorter wording is no difference. */
function seemsAnother({ values }: Entry, person: ListedPerson): boolean {
  const written = unitAndPost(values)
  const stored = unitAndPost(person)
  return differs(values.phone, person.phone) && !written.includes(stored) && !stored.includes(written)
}

/**
 * Matches rows to people on the list. A match is certain when phone and name are equal, or when name, category and group (or unit) are
 * equal for exactly one row and one person, as they are or as the last import had them before they were corrected by hand. If somebody
 * may match without proof, the row asks. People are never merged by guess. Only in a body (`isBody`) is the sole member of a name assumed, which is stated.
 * In the list of a new term, a namesake with another number and another unit or post always asks.
 */
export function matchListed(
  sound: readonly Entry[],
  existing: readonly ListedPerson[],
  imported: ReadonlyMap<string, Imported>,
  isBody: boolean,
  isNewTerm = false,
): Map<Entry, ListedPerson> {
  const free = new Map(existing.map((person) => [person.id, person]))
  const matched = new Map<Entry, ListedPerson>()
  if (existing.length === 0) return matched
  const open = new Set(sound)
  const settle = (entry: Entry, person: ListedPerson): void => {
    open.delete(entry)
    matched.set(entry, person)
    free.delete(person.id)
  }

  const byPhoneAndName = groupedBy(free.values(), (p) => `${p.phone}\n${p.name}`)
  for (const entry of [...open]) {
    if (entry.values.phone === "") continue
    const [person, second] = byPhoneAndName.get(`${entry.values.phone}\n${entry.values.name}`) ?? []
    if (person && !second && free.has(person.id)) settle(entry, person)
  }

  const former = groupedBy(free.values(), (p) => p.name)
  const doubtful = new Set(
    [...open].filter((entry) => isNewTerm && former.get(entry.values.name)?.some((p) => seemsAnother(entry, p))),
  )
  for (const entry of doubtful) open.delete(entry)

  // Must be unique among all people, not only among those not matched yet.
  const asked = groupedBy(sound, ({ values: v }) => identity(v.name, v.category, v.groupName, v.unit))
  const asTheyAre = (p: ListedPerson): string => identity(p.name, p.category, p.groupName, p.unit)
  const asImported = (p: ListedPerson): string => {
    const { name, category = p.category, groupName = "", unit = "" } = imported.get(p.id) ?? {}
    return name === undefined ? asTheyAre(p) : identity(name, category, groupName, unit)
  }
  for (const people of [groupedBy(existing, asTheyAre), groupedBy(existing, asImported)])
    for (const [key, sameEntries] of asked) {
      const same = people.get(key) ?? []
      const entry = sameEntries[0]
      const person = same[0]
      if (!entry || !person || sameEntries.length > 1 || same.length > 1) continue
      if (open.has(entry) && free.has(person.id)) settle(entry, person)
    }

  for (const [entry, person] of renamed(sound, existing))
    if (open.has(entry) && free.has(person.id)) settle(entry, person)
  const members = (isBody ? soleBearers(sound, existing) : []).filter(
    ([entry, { id }]) => open.has(entry) && free.has(id),
  )
  for (const [entry, member] of members) {
    const isSingle = isStatedSingly(entry, "same_members", members.length)
    if (isSingle && askWho(entry, "same_member", [candidate(member)], member.id) === NEW_PERSON) open.delete(entry)
    else settle(entry, member)
  }

  const byName = groupedBy(free.values(), (p) => p.name)
  const byPhone = groupedBy(free.values(), (p) => p.phone)
  for (const entry of [...open, ...doubtful]) {
    const { row, values, given } = entry
    const { name, phone, groupName, unit, category } = values
    const sameName = byName.get(name) ?? []
    const sameNumber = (p: ListedPerson): boolean =>
      [p.listNumber, Number(imported.get(p.id)?.listNumber)].includes(row.values.listNumber ?? -1) &&
      p.groupName === groupName
    // A bare name says nothing of the category either.
    const sameCategory = (p: ListedPerson): boolean => p.category === category || !given.has("category")
    const namesakes = doubtful.has(entry)
      ? sameName
      : sameName.filter((p) => sameCategory(p) && (sameGroupOrUnit(p, groupName, unit) || sameNumber(p)))
    const possible = [...new Set([...namesakes, ...(phone === "" ? [] : (byPhone.get(phone) ?? []))])]
    if (possible.length === 0) {
      if (sameName[0]) row.note("name", "namesake", "warning", { other: candidate(sameName[0]).label })
      continue
    }
    const answer = askWho(entry, "listed_person", possible.slice(0, 8).map(candidate))
    if (answer === undefined || answer === NEW_PERSON) continue
    const person = free.get(answer)
    if (person) settle(entry, person)
    else row.note("name", "person_taken", "error")
  }
  return matched
}

const sameGroupOrUnit = (person: ListedPerson, groupName: string, unit: string): boolean =>
  groupName !== "" || person.groupName !== ""
    ? groupName === "" || person.groupName === groupName
    : unit === "" || person.unit === "" || person.unit === unit
