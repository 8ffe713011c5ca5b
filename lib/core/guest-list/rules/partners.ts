import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Attendee } from "../schema"

/** Returns a lookup of somebody's partners on the list: the one whom they name, then those who name them. */
export function findPartners(people: readonly Attendee[]): (id: string) => Attendee[] {
  const known = new Map(people.map((person) => [person.id, person]))
  const naming = groupedBy(people, ({ partnerId }) => partnerId)
  return (id) => {
    const own = known.get(known.get(id)?.partnerId ?? "")
    return [...new Set([...(own ? [own] : []), ...(naming.get(id) ?? [])])]
  }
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
