import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Attendee } from "../schema"

type Linked = Pick<Attendee, "id" | "partnerId">
type Link = readonly [string, string]

/** `id` names `partnerId`, if given, and is no longer the partner of `formerIds`. */
export type PartnerChange = {
  readonly id: string
  readonly partnerId?: string | undefined
  readonly formerIds: readonly string[]
}

const linksOf = (people: readonly Linked[]): Link[] =>
  people.flatMap(({ id, partnerId }): Link[] => (partnerId ? [[id, partnerId]] : []))

/** By id, the people whom these links join, also through somebody who has left the list. */
function joinedBy<Person extends Linked>(people: readonly Person[], links: readonly Link[]): Map<string, Person[]> {
  const neighbours = groupedBy([...links, ...links.map(([from, to]): Link => [to, from])], ([from]) => from)
  const sets = new Map<string, Person[]>()
  for (const person of people) {
    if (!sets.has(person.id)) {
      const set: Person[] = []
      const reached = new Set([person.id])
      for (const id of reached) {
        sets.set(id, set)
        for (const [, next] of neighbours.get(id) ?? []) reached.add(next)
      }
    }
    sets.get(person.id)?.push(person)
  }
  return sets
}

/** Returns a lookup of somebody's partners on the list: all who are linked with them, also through others. */
export function findPartners<Person extends Linked>(people: readonly Person[]): (id: string) => Person[] {
  const sets = joinedBy(people, linksOf(people))
  return (id) => (sets.get(id) ?? []).filter((other) => other.id !== id)
}

/**
 * The people after these changes. Those whom somebody leaves behind stay together. More than two all name the same member, so that they
 * remain a party whoever is absent.
 */
export function relink<Person extends Linked>(people: readonly Person[], changes: readonly PartnerChange[]): Person[] {
  const partnersOf = findPartners(people)
  const leaving = new Set(
    changes
      .filter(({ id, formerIds }) => formerIds.length > 0 && formerIds.length === partnersOf(id).length)
      .map(({ id }) => id),
  )
  const cut = new Set(
    changes.flatMap(({ id, formerIds }) => formerIds.flatMap((other) => [`${id} ${other}`, `${other} ${id}`])),
  )
  const links = [
    ...linksOf(people).filter((link) => !cut.has(link.join(" ")) && !leaving.has(link[0])),
    ...[...leaving].flatMap((id) => {
      const rest = partnersOf(id).filter((other) => !leaving.has(other.id))
      return rest.map((other, at): Link => [other.id, (rest[at + 1] ?? rest[0] ?? other).id])
    }),
    ...changes.flatMap(({ id, partnerId }): Link[] => (partnerId ? [[id, partnerId]] : [])),
  ]
  const sets = joinedBy(people, links)
  const naming = new Set(links.map(([id]) => id))
  const ids = changes.flatMap(({ id, formerIds }) => [id, ...formerIds])
  const changed = new Set(ids.map((id) => sets.get(id)))
  return people.map((person) => {
    const set = sets.get(person.id) ?? []
    if (!changed.has(set)) return person
    const first = set.length > 2 || naming.has(person.id) ? set.find((other) => other !== person) : undefined
    return { ...person, partnerId: first?.id ?? null }
  })
}

/** Equal for two spellings of a name that differ in case, spacing, punctuation or as "Orr, Bo". */
export const spellingKey = (name: string): string =>
  name
    .normalize("NFKC")
    .split(",")
    .reverse()
    .join("")
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]/gu, "")

/** What is remembered of the partner whom a file has named. It is not the name, which erasure would have to find. */
export const partnerMark = (name: string): string => fingerprint(spellingKey(name))
