import { isNearName } from "./candidates"
import { folded } from "./folded"
import { isAlphabetic, isTitle } from "./latin-names"
import { isMisspelling } from "./near-names"
import { nameKey } from "./normalise"
import { mayBeMobile } from "./phone"

type Detail = "email" | "phone" | "sex" | "unit" | "groupName"

/** What a row or a record says of somebody. The phone is in its stored form. */
export type PersonDescription = { readonly name: string } & { readonly [Key in Detail]?: string | null }

/** A description as it is compared. `words` is filled when first needed. */
export type Identity = Readonly<Record<Detail | "name" | "written", string>> & { words?: readonly string[] }

/**
 * With an address or a number in common, two are the `same` under one name, perhaps `renamed` under related names, and otherwise only
 * `sharing` it, as a buyer's guests do. Without that, a `namesake` is contradicted by nothing, and a `changed` one by what may change.
 */
type Verdict = "same" | "renamed" | "sharing" | "namesake" | "changed" | "other"
type Agreement = "agrees" | "differs" | "unknown"
export type Likeness = Readonly<Record<Detail | "name", Agreement>> & { readonly verdict: Verdict }
export type PersonMatch<Item> = Likeness & { readonly item: Item }

export const identify = ({ name, email, phone, sex, unit, groupName }: PersonDescription): Identity => ({
  written: name,
  name: nameKey(name),
  email: email?.toLowerCase() ?? "",
  phone: phone ?? "",
  sex: sex ?? "",
  unit: unit?.toLowerCase() ?? "",
  groupName: groupName?.toLowerCase() ?? "",
})

/** The words of a name in an alphabet, the given name first, without titles and accents. */
function nameWords(person: Identity): readonly string[] {
  const { written } = person
  person.words ??= (isAlphabetic(written) ? written.split(",").reverse() : [])
    .flatMap((part) => part.split(/[\s-]/))
    .filter((word) => word !== "" && !isTitle(word))
    .map(folded)
  return person.words
}

/** What the spellings of one name share, with or without a title: Dr Seán Lee, and Lee, Sean. */
export function untitledKey(name: string): string {
  const identity = identify({ name })
  return nameWords(identity).join(" ") || identity.name
}

/** Judges two who have one address or number and differently written names. A common surname alone means a family. */
function judgeNames(a: Identity, b: Identity): Verdict {
  const own = nameWords(a)
  const others = nameWords(b)
  const [first] = own
  const [second] = others
  if (/\d/.test(a.name + b.name)) return "sharing"
  if (!first || !second) return isNearName(a.name, b.name) || isMisspelling(a.name, b.name) ? "renamed" : "sharing"
  // Mr and Mrs Holt are two people.
  const areBothTitled = [a, b].every(({ written }) => isTitle(written.split(" ")[0] ?? ""))
  if (!areBothTitled && own.toSorted().join() === others.toSorted().join()) return "same"
  const isNear = first.startsWith(second) || second.startsWith(first) || isNearName(first, second)
  return first === second || (isNear && own.at(-1) === others.at(-1)) ? "renamed" : "sharing"
}

const agreement = (a: string, b: string): Agreement => (!a || !b ? "unknown" : a === b ? "agrees" : "differs")

function compare(a: Identity, b: Identity): Likeness {
  const name = agreement(a.name, b.name)
  const email = agreement(a.email, b.email)
  const phone = agreement(a.phone, b.phone)
  const sex = agreement(a.sex, b.sex)
  const unit = agreement(a.unit, b.unit)
  const groupName = agreement(a.groupName, b.groupName)
  function judge(): Verdict {
    // Two addresses outweigh an office's landline.
    if (email === "agrees" || (phone === "agrees" && (email !== "differs" || mayBeMobile(a.phone))))
      return name === "agrees" ? "same" : sex === "differs" ? "sharing" : judgeNames(a, b)
    if (name !== "agrees" || sex === "differs" || (phone === "differs" && unit !== "agrees")) return "other"
    return [email, phone, unit, groupName].includes("differs") ? "changed" : "namesake"
  }
  return { verdict: judge(), name, email, phone, sex, unit, groupName }
}

/** Whether two descriptions mean one person. An address or a number counts before a name, and letter case never counts. */
export const comparePeople = (a: PersonDescription, b: PersonDescription): Likeness => compare(identify(a), identify(b))

/** Whether two would be one person if one of their names were misspelt. */
export function nothingContradicts(a: PersonDescription, b: PersonDescription): boolean {
  const { verdict, sex } = comparePeople(a, { ...b, name: a.name })
  return sex !== "differs" && (verdict === "same" || verdict === "namesake")
}

/** So many holders of one key are compared. A whole office may have given its switchboard. */
const MOST_NAMESAKES = 20
const MOST_SHARING = 5

/** The narrow keys find a person also among more holders of the wide ones than are compared. */
const indexKeys = ({ name, email, phone, unit, groupName }: Identity): string[] =>
  [
    name,
    email && `${name}\n${email}`,
    phone && `${name}\n${phone}`,
    unit && `${name}\n${unit}`,
    groupName && `${name}\n${groupName}\n${unit}`,
    email && `\n${email}`,
    phone && `\n${phone}`,
  ].filter(Boolean)

/** Finds a description among many in constant time. */
export class PersonIndex<Item> {
  readonly #holders = new Map<string, { item: Item; identity: Identity }[]>()

  static of<Person extends PersonDescription>(people: Iterable<Person>): PersonIndex<Person> {
    const index = new PersonIndex<Person>()
    for (const person of people) index.add(person, identify(person))
    return index
  }

  add(item: Item, identity: Identity): void {
    const holder = { item, identity }
    for (const key of indexKeys(identity)) {
      const holders = this.#holders.get(key)
      if (holders) holders.push(holder)
      else this.#holders.set(key, [holder])
    }
  }

  /** All bearers of a name. */
  named(name: string): Item[] {
    return (this.#holders.get(nameKey(name)) ?? []).map(({ item }) => item)
  }

  /** Those who have the name, the address or the number, each with the verdict. */
  find(wanted: Identity): PersonMatch<Item>[] {
    const found = new Map<Item, PersonMatch<Item>>()
    for (const key of indexKeys(wanted)) {
      const most = key === wanted.name ? MOST_NAMESAKES : MOST_SHARING
      for (const { item, identity } of this.#holders.get(key)?.slice(0, most) ?? [])
        if (!found.has(item)) found.set(item, { item, ...compare(wanted, identity) })
    }
    return [...found.values()]
  }
}

/** The certain matches. Of several, those count with which most details agree. */
export function certainMatches<Item>(matches: readonly PersonMatch<Item>[]): Item[] {
  const same = matches.filter(({ verdict }) => verdict === "same")
  const scores = same.map((match) => Object.values(match).filter((value) => value === "agrees").length)
  return same.filter((_, at) => scores[at] === Math.max(...scores)).map(({ item }) => item)
}

/** Of two spellings that differ only in case, the later one counts unless it is all in one case. Otherwise `usual`. */
export function chooseSpelling(earlier: string, later: string, usual: string): string {
  if (earlier === later || earlier.toLowerCase() !== later.toLowerCase()) return usual
  return later === later.toUpperCase() || later === later.toLowerCase() ? earlier : later
}
