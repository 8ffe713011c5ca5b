import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { tellOtherEvents } from "@/lib/core/people/store/shared-details"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db, inTransaction, type Tx } from "@/lib/platform/db"
import { mayOpenDirectory } from "../policy"
import { personFor, readOnlyPersons } from "../queries/person"
import { isUnitInUse, referencesTo } from "../queries/references"
import { unitFor } from "../queries/units"
import type { oneUnitInput, unitInput } from "../schema/inputs"
import { passOver } from "./merge"

const takeTurn = (tx: Tx): Promise<number> => tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('units'))`

/** Gives the people of a unit its new name. Refuses unit_shared unless the actor may change every one of them. */
async function renameUnit(tx: Tx, actor: Actor, before: string, name: string): Promise<Outcome<null>> {
  const people = await tx.person.findMany({ where: { unit: before }, select: { id: true, name: true } })
  const visible = await tx.person.count({ where: { unit: before, AND: await joinablePersons(tx, actor) } })
  const readOnly = await readOnlyPersons(
    tx,
    actor,
    people.map(({ id }) => id),
  )
  if (visible < people.length || readOnly.size > 0) return refuse({ code: "unit_shared" })
  await tx.person.updateMany({ where: { unit: before }, data: { unit: name } })
  const changed = people.map((person) => ({
    personId: person.id,
    name: person.name,
    before: { unit: before },
    after: { unit: name },
  }))
  await tellOtherEvents(tx, actor, "", changed)
  // Events know their liaisons by the unit's name.
  await tx.$executeRaw`
    UPDATE "UnitAgent" agent SET unit = ${name} WHERE unit = ${before}
      AND EXISTS (SELECT FROM "Participation" WHERE "eventId" = agent."eventId" AND "personId" = ANY(${people.map(({ id }) => id)}))
      AND NOT EXISTS (SELECT FROM "UnitAgent" WHERE "eventId" = agent."eventId" AND unit = ${name} AND role = agent.role)`
  const [old, other] = await Promise.all([before, name].map((unit) => tx.unit.findUnique({ where: { name: unit } })))
  if (old && !other) await tx.unit.update({ where: { id: old.id }, data: { name } })
  if (old && other) {
    for (const reference of await referencesTo(tx, "Unit")) await passOver(tx, reference, other.id, old.id)
    await tx.unit.delete({ where: { id: old.id } })
  }
  return accept(null)
}

/**
 * Enters a unit, or changes one. A new name goes to all its people; if another unit has that name, the two become one. Refusals:
 * not_allowed, no_such_unit, unit_known, unit_shared, no_such_person.
 */
export const saveUnit = (
  actor: Actor,
  { before, name, shortName, liaisonIds: [liaisonId] }: z.output<typeof unitInput>,
) =>
  inTransaction<Outcome<{ name: string }>>(async (tx) => {
    if (!mayOpenDirectory(actor)) return refuse({ code: "not_allowed" })
    await takeTurn(tx)
    const old = await unitFor(actor, before, tx)
    if (before !== "" && !old) return refuse({ code: "no_such_unit" })
    if (!old && (await unitFor(actor, name, tx))) return refuse({ code: "unit_known", input: "name", name })
    const liaison = liaisonId === undefined ? null : await personFor(actor, liaisonId, tx)
    if (liaisonId !== undefined && !liaison) return refuse({ code: "no_such_person" })
    const renamed = old && before !== name ? await renameUnit(tx, actor, before, name) : accept(null)
    if (!renamed.ok) return renamed
    const isSame = before === name
    // What the actor did not see is not cleared: a hidden liaison, and what is kept of a unit that had this name already.
    const update = {
      ...(isSame || shortName ? { shortName } : {}),
      ...(liaison || (isSame && old?.liaison) ? { liaisonId: liaison?.id ?? null } : {}),
      ...(old ? {} : { enteredById: actorId(actor) }),
    }
    const { id } = await tx.unit.upsert({ where: { name }, create: { ...update, name }, update })
    await writeAudit(tx, actor, {
      action: "directory.unit_save",
      subject: { kind: "unit", id, title: name },
      before: old && { name: old.name, shortName: old.shortName, liaison: old.liaison?.name ?? "" },
      after: { name, shortName, liaison: liaison?.name ?? "" },
    })
    return accept({ name })
  })

/** Gives a row, and so an id, to those of these units that are known only from their people. */
export async function keepUnits(names: readonly string[]): Promise<void> {
  await db().unit.createMany({ data: names.map((name) => ({ name })), skipDuplicates: true })
}

/** Deletes a unit that has no people, with its standing link. Refusals: no_such_unit, unit_has_people, unit_in_use. */
export const deleteUnit = (actor: Actor, { name }: z.output<typeof oneUnitInput>) =>
  inTransaction<Outcome<null>>(async (tx) => {
    await takeTurn(tx)
    if (!(await unitFor(actor, name, tx))) return refuse({ code: "no_such_unit" })
    if ((await tx.person.count({ where: { unit: name } })) > 0) return refuse({ code: "unit_has_people" })
    if (await isUnitInUse(tx, name)) return refuse({ code: "unit_in_use" })
    const { id } = await tx.unit.delete({ where: { name } })
    await writeAudit(tx, actor, { action: "directory.unit_delete", subject: { kind: "unit", id, title: name } })
    return accept(null)
  })
