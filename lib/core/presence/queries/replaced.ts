import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { eventSettings } from "@/lib/core/events/schema"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import { participantsOf } from "@/lib/core/people/queries/participants"
import type { RosterRow } from "@/lib/core/people/schema"
import { db } from "@/lib/platform/db"
import { partOf, scopeOf } from "../rules/scope"

/**
 * The substitute of each person who is replaced for a whole ordinary event, by participation id. Head counts take the two as one.
 * Callers check permissions.
 */
export async function replacementsIn(eventId: string): Promise<Map<string, string>> {
  const { settings } = await db().event.findUniqueOrThrow({ where: { id: eventId }, select: { settings: true } })
  if (ASSEMBLIES[eventSettings.parse(settings).eventType].followsCongressRules) return new Map()
  const rows = await db().presence.findMany({
    where: {
      participation: { eventId },
      noticeId: null,
      endedAt: null,
      decision: "APPROVED",
      substituteId: { not: null },
    },
  })
  return new Map(
    rows.flatMap((row): [string, string][] =>
      row.substituteId && !partOf(scopeOf(row)) ? [[row.participationId, row.substituteId]] : [],
    ),
  )
}

/** The category of each person who is replaced. Callers check permissions. */
export async function replacedCategories(replacements: ReadonlyMap<string, string>): Promise<string[]> {
  const ids = [...replacements.keys()]
  if (ids.length === 0) return []
  const people = await db().participation.findMany({ where: { id: { in: ids } }, select: { category: true } })
  return people.map(({ category }) => category)
}

/** How many people an event has. A substitute and the person they replace count once. Callers check permissions. */
export async function countPeople(eventId: string): Promise<number> {
  const replacedIds = [...(await replacementsIn(eventId)).keys()]
  return db().participation.count({ where: { eventId, ...ON_LIST, id: { notIn: replacedIds } } })
}

/** The rows of a list, with the substitute's name for each person who is replaced. Callers check permissions. */
export async function markReplaced(
  eventId: string,
  rows: RosterRow[],
  replacements: ReadonlyMap<string, string>,
): Promise<RosterRow[]> {
  if (replacements.size === 0) return rows
  const substitutes = await participantsOf(eventId, db(), [...replacements.values()])
  return rows.map((row) => ({
    ...row,
    replacedBy: substitutes.find(({ id }) => id === replacements.get(row.id))?.name,
  }))
}
