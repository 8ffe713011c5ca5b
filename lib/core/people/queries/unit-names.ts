import { type EventHead, isVisit } from "@/lib/core/events/schema"
import type { Candidate } from "@/lib/core/names/rules/candidates"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, type Tx } from "@/lib/platform/db"
import { searchableUnit } from "./search-keys"

/**
 * The name of the unit for which another name stands: one of its other names, or a short name that it alone has. A unit's own name
 * never stands for another unit.
 */
export async function unitsByOtherName(tx: Tx): Promise<ReadonlyMap<string, string>> {
  const rows = await tx.$queryRaw<{ other: string; name: string }[]>`
    SELECT DISTINCT ON (other) other, name FROM (
      SELECT other.name AS other, unit.name, 1 AS place FROM "OtherUnitName" other JOIN "Unit" unit ON unit.id = other."unitId"
      UNION ALL SELECT "shortName", min(name), 2 FROM "Unit" WHERE "shortName" <> '' GROUP BY 1 HAVING count(*) = 1) names
    WHERE NOT EXISTS (SELECT FROM "Unit" own WHERE own.name = names.other)
      AND NOT EXISTS (SELECT FROM "Person" WHERE unit = names.other)
    ORDER BY other, place`
  return new Map(rows.map(({ other, name }) => [other, name]))
}

/** The office's name of the unit that is typed. An unknown name stays as it is. */
export const unitMeant = async (tx: Tx, typed: string): Promise<string> =>
  typed === "" ? typed : ((await unitsByOtherName(tx)).get(typed) ?? typed)

/** The same for the `unit` of these values, if they have one. */
export const withUnitMeant = async <Values extends { unit?: string }>(tx: Tx, values: Values): Promise<Values> =>
  values.unit ? { ...values, unit: await unitMeant(tx, values.unit) } : values

/** What a picker offers of these units. */
export async function searchableUnits(names: readonly string[], tx: Tx = db()): Promise<Candidate[]> {
  const others = groupedBy(await unitsByOtherName(tx), ([, name]) => name)
  const otherNamesOf = (name: string): string[] => (others.get(name) ?? []).map(([other]) => other)
  return [...new Set(names)].filter(Boolean).map((name) => searchableUnit(name, otherNamesOf(name)))
}

/** The guests of a visit come from elsewhere: their 财政局 is not the office's. */
export const hasOwnUnits = (event: Pick<EventHead, "kind">): boolean => !isVisit(event)
