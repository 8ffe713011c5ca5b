import { maySeePersonalData } from "@/lib/core/events/policy"
import { folded } from "@/lib/core/names/rules/folded"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { mayOpenDirectory } from "../policy"
import { pageOf } from "../rules/paging"
import type { DirectoryPerson } from "../schema/body"
import type { DirectoryView, Paged } from "../schema/inputs"

export type UnitLine = { name: string; shortName: string; people: number; liaison: DirectoryPerson | null }
type Counted = Omit<UnitLine, "liaison"> & { liaisonId: string | null }

/**
 * The units that the actor sees: those of the people they see, and those they entered. A unit that is typed with a person is
 * among them at once, and gets its row when something is first kept about it. `name`: that one alone.
 */
async function countedUnits(tx: Tx, actor: Actor, name?: string): Promise<Counted[]> {
  if (!mayOpenDirectory(actor)) return []
  const where = { unit: name ?? { not: "" }, AND: await joinablePersons(tx, actor) }
  const groups = await tx.person.groupBy({ by: ["unit"], where, _count: true })
  const units = new Map(
    groups.map(({ unit, _count }): [string, Counted] => [
      unit,
      { name: unit, shortName: "", people: _count, liaisonId: null },
    ]),
  )
  for (const { name: own, shortName, liaisonId, enteredById } of await tx.unit.findMany({ where: { name } })) {
    const people = units.get(own)?.people ?? 0
    const entered = enteredById === actorId(actor) || (enteredById !== "" && maySeePersonalData(actor, null))
    if (people > 0 || entered) units.set(own, { name: own, shortName, people, liaisonId })
  }
  return [...units.values()]
}

/** A liaison is shown only to those who may see that person. */
async function withLiaisons(tx: Tx, actor: Actor, units: readonly Counted[]): Promise<UnitLine[]> {
  const ids = units.map(({ liaisonId }) => liaisonId).filter((id) => id !== null)
  const people = await tx.person.findMany({ where: { id: { in: ids }, AND: await joinablePersons(tx, actor) } })
  const byId = new Map(people.map(({ id, name, unit, post }) => [id, { personId: id, name, unit, post }]))
  return units.map(({ liaisonId, ...unit }) => ({ ...unit, liaison: byId.get(liaisonId ?? "") ?? null }))
}

/** All units that the actor sees. */
export const unitsFor = async (actor: Actor): Promise<UnitLine[]> =>
  withLiaisons(db(), actor, await countedUnits(db(), actor))

/** Null when the actor sees no unit of this name. */
export async function unitFor(actor: Actor, name: string, tx: Tx = db()): Promise<UnitLine | null> {
  if (name === "") return null
  return (await withLiaisons(tx, actor, await countedUnits(tx, actor, name)))[0] ?? null
}

/** One page of units, by name or else those with most people first. Null for those who have no directory. */
export async function unitsPage(actor: Actor, { q, sort, page }: DirectoryView): Promise<Paged<UnitLine> | null> {
  if (!mayOpenDirectory(actor)) return null
  const wanted = folded(q)
  const units = (await countedUnits(db(), actor))
    .filter(
      ({ name, shortName }) => wanted === "" || folded(name).includes(wanted) || folded(shortName).includes(wanted),
    )
    .sort((a, b) => b.people - a.people || (a.name < b.name ? -1 : 1))
  if (sort.endsWith("name")) units.sort((a, b) => (sort === "name" ? 1 : -1) * a.name.localeCompare(b.name, "zh"))
  const { skip, take, ...paging } = pageOf(units.length, page)
  return { ...paging, rows: await withLiaisons(db(), actor, units.slice(skip, skip + take)) }
}
