import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { referredUnits } from "../queries/references"
import { unitFor } from "../queries/units"
import type { otherUnitNameInput } from "../schema/inputs"

type OtherNameInput = z.output<typeof otherUnitNameInput>

/** Those who change units take turns, so that no name is given twice. */
export const lockUnits = (tx: Tx): Promise<number> => tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('units'))`

/** The row of a unit, which one that is known only from its people gets now. */
export const keepUnit = (tx: Tx, name: string) => tx.unit.upsert({ where: { name }, create: { name }, update: {} })

/**
 * Whether a name is free for the unit `forUnit` ("" = a new one), whoever sees what. Only a row that nobody entered and that nothing
 * needs any more gives way. Refusals: unit_known, unit_name_taken.
 */
export async function checkUnitName(tx: Tx, name: string, forUnit: string, input: string): Promise<Outcome<null>> {
  const other = await tx.otherUnitName.findUnique({ where: { name }, include: { unit: true } })
  if (other && other.unit.name !== forUnit) return refuse({ code: "unit_name_taken", input, name })
  const row = await tx.unit.findUnique({ where: { name } })
  const isNeeded = row !== null && (row.enteredById !== "" || (await referredUnits(tx, [name])).length > 0)
  if (isNeeded || (await tx.person.count({ where: { unit: name } })) > 0)
    return refuse({ code: "unit_known", input, name })
  const joined = name.replace(/(?<=\p{Script=Han})\s+(?=\p{Script=Han})/gu, "")
  return joined === name || joined === forUnit ? accept(null) : checkUnitName(tx, joined, forUnit, input)
}

/** Frees a name for the unit `forUnit`. Refusals: as `checkUnitName`. */
export async function claimUnitName(tx: Tx, name: string, forUnit: string, input: string): Promise<Outcome<null>> {
  const free = await checkUnitName(tx, name, forUnit, input)
  if (!free.ok) return free
  await tx.otherUnitName.deleteMany({ where: { name } })
  await tx.unit.deleteMany({ where: { name } })
  return accept(null)
}

/** `addUnitName` in the caller's transaction. A refusal has written nothing. */
export async function learnUnitName(tx: Tx, actor: Actor, { name, otherName }: OtherNameInput): Promise<Outcome<null>> {
  await lockUnits(tx)
  if (!(await unitFor(actor, name, tx))) return refuse({ code: "no_such_unit" })
  if (otherName === name) return accept(null)
  const claimed = await claimUnitName(tx, otherName, name, "otherName")
  if (!claimed.ok) return claimed
  const { id } = await keepUnit(tx, name)
  await tx.otherUnitName.create({ data: { name: otherName, unitId: id } })
  const subject = { kind: "unit", id, title: name }
  await writeAudit(tx, actor, { action: "directory.unit_save", subject, after: { otherNames: [otherName] } })
  return accept(null)
}

/** Remembers that a name stands for a unit. Refusals: no_such_unit, and as `claimUnitName`. */
export const addUnitName = (actor: Actor, input: OtherNameInput): Promise<Outcome<null>> =>
  inTransaction((tx) => learnUnitName(tx, actor, input))
