import { nameKey, normaliseName } from "@/lib/core/names/rules/normalise"
import { personPhone } from "@/lib/core/people/rules/phone"
import { enumerated } from "@/lib/kernel/listed"
import type { NamedPerson } from "../../schema/changes"
import type { Doubt, KnownPerson } from "../../schema/paste"
import { surnameInTitle } from "../short-title"
import { asNamed, type Lookup } from "./lookup"
import type { Token } from "./tokens"

/** A name in a reply, with the tokens that describe it. */
export type WrittenPerson = { readonly name: Token; readonly details: Token[] }

export const isPerson = ({ kind }: Token): boolean => kind === "name" || kind === "title"

const describes = ({ kind }: Token): boolean => ["post", "phone", "email", "mark", "filler"].includes(kind)

/** For each token, the index of the nearest before it that fits; -1 if there is none. */
function nearestBefore(tokens: readonly Token[], fits: (token: Token) => boolean): number[] {
  let nearest = -1
  return tokens.map((token, at) => {
    const found = nearest
    if (fits(token)) nearest = at
    return found
  })
}

/** Finds the person whom the post, phone or address at an index describes: 袁青松 镇长, or 副镇长毛小兵. */
function ownerFinder(tokens: readonly Token[]): (at: number) => Token | undefined {
  const last = tokens.length - 1
  const wordBefore = nearestBefore(tokens, (token) => !describes(token))
  const wordBeforeReversed = nearestBefore(tokens.toReversed(), (token) => !describes(token))
  const personBefore = nearestBefore(tokens, isPerson)
  const stopBefore = nearestBefore(tokens, ({ text }) => /[，；;。]/u.test(text))
  const [first, second] = tokens.filter(isPerson)
  return (at) => {
    if (tokens[at]?.kind !== "post") return tokens[personBefore[at] ?? -1] ?? (second ? undefined : first)
    const beforeAt = wordBefore[at] ?? -1
    const afterAt = last - (wordBeforeReversed[last - at] ?? -1)
    const [before, after] = [tokens[beforeAt], tokens[afterAt]].map((token) =>
      token && isPerson(token) ? token : undefined,
    )
    if (!before || !after) return before ?? after
    const isParted = (stopBefore[at] ?? -1) >= beforeAt
    return beforeAt !== at - 1 && (afterAt === at + 1 || isParted) ? after : before
  }
}

export function peopleIn(tokens: readonly Token[]): WrittenPerson[] {
  const people = tokens.filter(isPerson).map((name): WrittenPerson => ({ name, details: [] }))
  const byName = new Map<Token | undefined, WrittenPerson>(people.map((person) => [person.name, person]))
  const ownerAt = ownerFinder(tokens)
  for (const [at, token] of tokens.entries()) {
    if (!["post", "phone", "email"].includes(token.kind)) continue
    const owner = byName.get(ownerAt(at))
    // A second number has no field, and stays unused.
    if (token.kind !== "post" && owner?.details.some(({ kind }) => kind === token.kind)) continue
    const previous = tokens[at - 1]
    // 安监局局长: a unit that the directory lacks is a part of the post.
    if (token.kind === "post" && previous?.kind === "word" && /.[局委办所站科室]$/u.test(previous.text))
      owner?.details.push({ ...token, from: previous.from, text: previous.text + token.text })
    else owner?.details.push(token)
  }
  return people
}

/** The known people whom a name or a title such as 梁局 may mean, those of `unit` first. */
export function bearersOf(name: Token, unit: string, lookup: Lookup): KnownPerson[] {
  const surname = name.kind === "title" ? surnameInTitle(name.text) : null
  const headId = lookup.unitNamed(unit)?.headId
  if (surname)
    return lookup.people
      .filter(
        (person) =>
          person.unit === unit && person.name.startsWith(surname) && person.id !== lookup.unitNamed(unit)?.liaisonId,
      )
      .sort((a, b) => Number(b.id === headId) - Number(a.id === headId))
  const all = lookup.findPeople(name.text)
  const own = all.filter((person) => person.unit === unit)
  return own.length > 0 ? own : [...all]
}

export type Identified = { readonly options: readonly [NamedPerson, ...NamedPerson[]]; readonly doubt: Doubt | null }

/** Who a written person of `unit` is. Null for a title that fits nobody. */
export function identify({ name, details }: WrittenPerson, unit: string, lookup: Lookup): Identified | null {
  const textOf = (kind: Token["kind"]): string[] =>
    details.filter((token) => token.kind === kind).map(({ text }) => text)
  const address = { phone: storedPhone(textOf("phone")[0] ?? ""), email: textOf("email")[0] ?? "" }
  const post = enumerated(textOf("post"))
  const written = { personId: null, name: normaliseName(name.text), post, ...address }
  const known = (person: KnownPerson): NamedPerson => ({ ...asNamed(person), post: person.post || post, ...address })
  const bearers = bearersOf(name, unit, lookup)
  const near = bearers.length > 0 ? [] : lookup.findNear(nameKey(name.text)).filter((person) => person.unit === unit)
  const [first, ...others] = [...bearers, ...near].map(known)
  if (name.kind === "title") return first ? { options: [first, ...others], doubt: "person" } : null
  if (!first) return { options: [written], doubt: null }
  if (bearers.length === 1 && bearers[0]?.unit === unit) return { options: [first], doubt: null }
  return { options: [first, ...others, written], doubt: "person" }
}

const storedPhone = (text: string): string => {
  const read = personPhone(text)
  return "phone" in read ? read.phone : text
}
