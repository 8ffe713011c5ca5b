import { listed } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { ScopeItem } from "../../schema"
import { personIn } from "../person-name"
import { latinKey } from "../scope"
import { billingOf } from "../session-people"

export type NameOf = (participationId: string) => string | undefined

export function namesById(participants: readonly { id: string; name: string }[]): NameOf {
  const names = new Map(participants.map(({ id, name }) => [id, name]))
  return (id) => names.get(id)
}

export const PEOPLE_PARTS = ["scope", "chair", "speaker", "moderator"] as const
type PeoplePart = (typeof PEOPLE_PARTS)[number]

const PART_OF_BILLING = { SPEAKER: "speaker", MODERATOR: "moderator", CHAIR: "chair" } as const

/** The column of a schedule in which an item stands. */
export function peoplePartOf(item: ScopeItem): PeoplePart {
  const billing = billingOf(item)
  return billing ? PART_OF_BILLING[billing] : "scope"
}

export const itemsIn = (scopes: readonly ScopeItem[], part: PeoplePart): ScopeItem[] =>
  scopes.filter((item) => peoplePartOf(item) === part)

const nameIn = ({ participationId, ref, kind }: ScopeItem, nameOf: NameOf): string =>
  participationId ? (nameOf(participationId) ?? "") : ref || kind

/** The same for a name as a file writes it and for the person who was made of it. */
const keyOf = (item: ScopeItem, nameOf: NameOf): string => {
  const name = nameIn(item, nameOf)
  return latinKey(personIn(name) ?? name)
}

export const namesText = (items: readonly ScopeItem[], nameOf: NameOf): string =>
  listed(
    items.map((item) => nameIn(item, nameOf)),
    officeLocale(),
  )

export const namesKey = (items: readonly ScopeItem[], nameOf: NameOf): string =>
  [...new Set(items.map((item) => keyOf(item, nameOf)))].sort().join("\n")

/** The items of a file, in which a chair or speaker who is only a name is the person of that name whom the session already has. */
export function linkAsBefore(read: readonly ScopeItem[], before: readonly ScopeItem[], nameOf: NameOf): ScopeItem[] {
  const unused = before.filter(
    ({ role, participationId }) =>
      role !== "ATTEND" &&
      participationId &&
      !read.some((item) => item.role === role && item.participationId === participationId),
  )
  return read.map((item) => {
    if (item.kind !== "TEXT" || item.role === "ATTEND") return item
    const at = unused.findIndex((other) => keyOf(other, nameOf) === keyOf(item, nameOf))
    const [person] = at < 0 ? [] : unused.splice(at, 1)
    return person ? { ...item, kind: "PERSON", ref: "", participationId: person.participationId } : item
  })
}
