import { mayEditArea, mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { isHan } from "@/lib/core/names/rules/han"
import { strokesOf } from "@/lib/core/names/rules/strokes"
import type { Actor } from "@/lib/kernel/actor"
import { listedNames } from "../rules/display-names"
import { stillListed } from "../rules/entry-kind"
import { nameOrder, spellingOf, unknownOf, withoutListNumber } from "../rules/name-order"
import type { Category, GroupRow, Participant } from "../schema"
import { groupsOf, participantsOf } from "./participants"
import { knownSearchKey } from "./search-keys"

/** A person in the order of names. */
export type OrderedPerson = {
  id: string
  name: string
  /** The name as published lists write it: 李萌（女，回族）. */
  listedName: string
  /** The spelling used for sorting; "" when it is the name itself. */
  spelling: string
  category: Category
  groupId: string | null
  groupName: string
  groupShortName: string
  listNumber: number
  /** Characters with unknown strokes; "" = none. */
  unknown: string
  /** The published order is kept, and this person has no number in it. */
  addedLater: boolean
  searchKey: string
}

/** A character with the strokes set by the office, and the people who have it in their name. */
export type StatedCharacter = { char: string; strokes: string; usual: string; names: string[] }

export type NameOrderPage = {
  event: EventHead
  mayEdit: boolean
  /** Whether the actor may change the rule in the event's settings. */
  mayRun: boolean
  groups: GroupRow[]
  participants: Participant[]
  /** All people in the current order: by strokes, or by delegation when the published order is kept. */
  people: OrderedPerson[]
  unknown: { char: string; names: string[] }[]
  stated: StatedCharacter[]
}

const bearers = (people: readonly OrderedPerson[], char: string): string[] =>
  people.filter((person) => (person.spelling || person.name).includes(char)).map((person) => person.name)

/** The data of the page on the order of names. Null when the actor may not see the event. */
export async function nameOrderFor(actor: Actor, eventId: string): Promise<NameOrderPage | null> {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const { event, membership } = access
  const { settings } = event
  const [participants, groups] = await Promise.all([participantsOf(eventId).then(stillListed), groupsOf(eventId)])
  const later = new Set(withoutListNumber(participants, settings).map(({ id }) => id))
  const names = listedNames(participants, { assembly: assemblyOf(event) })
  const people = nameOrder(participants, settings).map((person): OrderedPerson => {
    const { id, name, category, groupId, groupName, groupShortName, listNumber } = person
    const spelling = spellingOf(person, settings)
    return {
      id,
      name,
      category,
      groupId,
      groupName,
      groupShortName,
      listNumber,
      listedName: names.get(id) ?? name,
      spelling: spelling === name ? "" : spelling,
      unknown: unknownOf(person, settings),
      addedLater: later.has(id),
      searchKey: knownSearchKey(name),
    }
  })
  const unknown = [...new Set(people.flatMap((person) => [...person.unknown].filter(isHan)))]
  return {
    event,
    mayEdit: mayEditArea(actor, membership, "people"),
    mayRun: mayRunEvent(actor, membership),
    groups,
    participants,
    people,
    unknown: unknown.map((char) => ({ char, names: bearers(people, char) })),
    stated: Object.entries(settings.strokeOverrides).map(([char, { strokes }]) => ({
      char,
      strokes,
      usual: strokesOf(char)?.strokes ?? "",
      names: bearers(people, char),
    })),
  }
}
