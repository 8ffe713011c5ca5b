import type { HallGeometry } from "@/lib/core/venues/schema"
import { type Constraint, isBetweenPeople, type Where, type Who } from "../../schema/constraint"
import type { TableWish } from "../../schema/table"
import { seatsIn } from "../constraints/who-where"

/**
 * The requirements of a plan that apply to tables: nextTo (as together), together, apart, zone, keepOut. Others are about rows. `meant`
 * returns the people of a requirement. Leaves out inactive requirements and those without people.
 */
export function tableWishes(
  constraints: readonly Constraint[],
  geometry: HallGeometry,
  meant: (who: Who) => readonly string[],
): TableWish[] {
  return constraints.flatMap((constraint): TableWish[] => {
    if (!constraint.active) return []
    const { id, weight, note } = constraint
    if (isBetweenPeople(constraint))
      return [
        {
          id,
          weight,
          note,
          kind: constraint.kind === "apart" ? "apart" : "together",
          people: constraint.people,
          tables: [],
        },
      ]
    if (constraint.kind !== "zone" && constraint.kind !== "keepOut") return []
    // A named table that does not exist stays in the list, so that it can be reported.
    const tables = [...new Set([...constraint.where.tables, ...tablesMeant(constraint.where, geometry)])]
    const people = meant(constraint.who)
    if (people.length === 0 || tables.length === 0) return []
    return [{ id, weight, note, kind: constraint.kind === "zone" ? "only" : "never", people, tables }]
  })
}

/** The tables of the given seats. */
function tablesMeant(where: Where, geometry: HallGeometry): string[] {
  const meant = seatsIn(where, geometry)
  return [...new Set(geometry.seats.flatMap(({ table }, index) => (meant[index] === 1 && table ? [table] : [])))]
}
