import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { unitsByOtherName } from "@/lib/core/people/queries/unit-names"
import type { Actor } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { mayOpenDirectory } from "../policy"
import { findUnitsAside } from "../queries/pasted-units"
import { loadUnitGroups } from "../queries/unit-groups"
import { countedUnits } from "../queries/units"
import type { oneUnitGroupInput, unitGroupInput } from "../schema/inputs"
import { inDirectory } from "./open"
import { keepUnit, lockUnits } from "./unit-names"

/** The names of all units of a group in their order, also of those that the actor does not see. Null for a hidden group. */
async function loadGroup(tx: Tx, actor: Actor, id: string): Promise<{ name: string; units: string[] } | null> {
  if (!(await loadUnitGroups(tx, actor)).some((group) => group.id === id)) return null
  const members = { orderBy: { position: "asc" }, include: { unit: true } } as const
  const group = await tx.unitGroup.findUnique({ where: { id }, include: { members } })
  return group && { name: group.name, units: group.members.map(({ unit }) => unit.name) }
}

const loadSeenNames = async (tx: Tx, actor: Actor): Promise<string[]> =>
  (await countedUnits(tx, actor)).map(({ name }) => name)

/**
 * Creates a group of units, or renames and fills one: the picked units, then the pasted ones. Members whom the actor does not see stay.
 * Refusals: not_allowed, no_such_unit_group, unit_group_known, no_such_unit, units_not_found.
 */
export const saveUnitGroup = (actor: Actor, { groupId, name, units, pasted }: z.output<typeof unitGroupInput>) =>
  inDirectory<Outcome<{ groupId: string }>>(actor, async (tx) => {
    if (!mayOpenDirectory(actor)) return refuse({ code: "not_allowed" })
    await lockUnits(tx)
    const old = await loadGroup(tx, actor, groupId)
    if (groupId !== "" && !old) return refuse({ code: "no_such_unit_group" })
    if (name !== old?.name && (await tx.unitGroup.findUnique({ where: { name } })))
      return refuse({ code: "unit_group_known", input: "name", name })
    const seen = await loadSeenNames(tx, actor)
    if (!units.every((unit) => seen.includes(unit))) return refuse({ code: "no_such_unit" })
    const { found, missing } = await findUnitsAside(pasted, seen, await unitsByOtherName(tx))
    if (missing.length > 0)
      return refuse({ code: "units_not_found", input: "pasted", names: listed(missing, officeLocale()) })
    const hidden = old?.units.filter((unit) => !seen.includes(unit)) ?? []
    const members = [...new Set([...units, ...found, ...hidden])]
    const { id } = await tx.unitGroup.upsert({ where: { name: old?.name ?? name }, create: { name }, update: { name } })
    const data = []
    for (const [at, unit] of members.entries())
      data.push({ groupId: id, unitId: (await keepUnit(tx, unit)).id, position: at + 1 })
    await tx.unitGroupMember.deleteMany({ where: { groupId: id } })
    await tx.unitGroupMember.createMany({ data })
    const subject = { kind: "unit_group", id, title: name }
    await writeAudit(tx, actor, {
      action: "directory.unit_group_save",
      subject,
      before: old && { name: old.name, memberUnits: old.units },
      after: { name, memberUnits: members },
    })
    return accept({ groupId: id })
  })

/** Deletes a group. Its units stay. Refusals: not_allowed, no_such_unit_group, and unit_group_shared if the actor does not see them all. */
export const deleteUnitGroup = (actor: Actor, { groupId }: z.output<typeof oneUnitGroupInput>) =>
  inDirectory<Outcome<null>>(actor, async (tx) => {
    if (!mayOpenDirectory(actor)) return refuse({ code: "not_allowed" })
    await lockUnits(tx)
    const old = await loadGroup(tx, actor, groupId)
    if (!old) return refuse({ code: "no_such_unit_group" })
    const seen = await loadSeenNames(tx, actor)
    if (!old.units.every((unit) => seen.includes(unit))) return refuse({ code: "unit_group_shared" })
    await tx.unitGroup.delete({ where: { id: groupId } })
    await writeAudit(tx, actor, {
      action: "directory.unit_group_delete",
      subject: { kind: "unit_group", id: groupId, title: old.name },
      before: { name: old.name, memberUnits: old.units },
    })
    return accept(null)
  })
