import type { Assembly } from "@/lib/core/events/rules/assembly"
import { searchKeyOf } from "@/lib/core/names/rules/search-key"
import { displayNames } from "@/lib/core/people/rules/display-names"
import type { GroupRow, Participant } from "@/lib/core/people/schema"
import type { SeatingGroup, SeatingPerson } from "../schema"

/** Cached search keys. Creating one takes a tenth of a millisecond, and the page is read again after every step. */
const spelled = new Map<string, string>()
const SPELLED = 20_000

function searchKey(name: string): string {
  const known = spelled.get(name)
  if (known !== undefined) return known
  if (spelled.size >= SPELLED) spelled.clear()
  const key = searchKeyOf(name)
  spelled.set(name, key)
  return key
}

/** People as shown on the seating pages: names with additions where needed, no needs, no phone numbers. */
export function peopleDto(
  people: readonly Participant[],
  attending: ReadonlySet<string>,
  assembly?: Assembly,
): SeatingPerson[] {
  const names = displayNames(people, assembly)
  return people.map(({ id, name, category, groupId, groupName, unit, post, duty }) => ({
    id,
    name,
    shownName: names.get(id) ?? name,
    searchKey: searchKey(name),
    category,
    groupId,
    groupName,
    unit,
    post,
    duty,
    attends: attending.has(id),
  }))
}

/** All delegations of the event in their fixed order, also those without deputies: the printed chart counts these too. */
export const groupsDto = (groups: readonly GroupRow[]): SeatingGroup[] =>
  groups.flatMap(({ kind, position: _, ...group }) =>
    kind === "DELEGATION" ? { ...group, shortName: group.shortName || group.name } : [],
  )
