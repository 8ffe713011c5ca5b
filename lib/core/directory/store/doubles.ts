import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { personFor, readOnlyPersons } from "../queries/person"
import { unitFor } from "../queries/units"
import type { otherPhoneInput, personPairInput, unitPairInput } from "../schema/inputs"
import { inDirectory } from "./open"
import { keepUnit, lockUnits } from "./unit-names"

/** Remembers that two records are two people. They can still be merged from their pages. Refusals: no_such_person, merge_same_person. */
export const tellPersonsApart = (actor: Actor, { firstId, secondId }: z.output<typeof personPairInput>) =>
  inDirectory<Outcome<null>>(actor, async (tx) => {
    const first = await personFor(actor, firstId, tx)
    const second = await personFor(actor, secondId, tx)
    if (!first || !second) return refuse({ code: "no_such_person" })
    if (firstId === secondId) return refuse({ code: "merge_same_person" })
    await tx.distinctPersons.createMany({ data: [{ firstId, secondId }], skipDuplicates: true })
    for (const { id, name: title } of [first, second])
      await writeAudit(tx, actor, { action: "directory.tell_apart", subject: { kind: "person", id, title } })
    return accept(null)
  })

/** The same for two units. Refusals: no_such_unit, merge_same_unit. */
export const tellUnitsApart = (actor: Actor, input: z.output<typeof unitPairInput>) =>
  inDirectory<Outcome<null>>(actor, async (tx) => {
    await lockUnits(tx)
    if (!(await unitFor(actor, input.first, tx)) || !(await unitFor(actor, input.second, tx)))
      return refuse({ code: "no_such_unit" })
    if (input.first === input.second) return refuse({ code: "merge_same_unit" })
    const first = await keepUnit(tx, input.first)
    const second = await keepUnit(tx, input.second)
    await tx.distinctUnits.createMany({ data: [{ firstId: first.id, secondId: second.id }], skipDuplicates: true })
    for (const { id, name: title } of [first, second])
      await writeAudit(tx, actor, { action: "directory.tell_apart", subject: { kind: "unit", id, title } })
    return accept(null)
  })

/** Takes a further number off a record. Refusals: no_such_person, details_elsewhere. */
export const removeOtherPhone = (actor: Actor, { personId, phone }: z.output<typeof otherPhoneInput>) =>
  inDirectory<Outcome<null>>(actor, async (tx) => {
    const person = await personFor(actor, personId, tx)
    if (!person) return refuse({ code: "no_such_person" })
    if ((await readOnlyPersons(tx, actor, [personId])).size > 0)
      return refuse({ code: "details_elsewhere", name: person.name })
    await tx.otherPhone.deleteMany({ where: { personId, phone } })
    const subject = { kind: "person", id: personId, title: person.name }
    await writeAudit(tx, actor, { action: "directory.other_phone_remove", subject })
    return accept(null)
  })
