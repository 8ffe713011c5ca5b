import { writeAudit } from "@/lib/core/audit/store"
import { writeDetailsOfAll } from "@/lib/core/directory/store/people"
import type { Counts } from "@/lib/core/imports/schema/preview"
import { type ConfirmInput, confirmImport } from "@/lib/core/imports/store/confirm"
import { inParts } from "@/lib/core/people/store/in-parts"
import { personData } from "@/lib/core/people/store/person-data"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { newId } from "@/lib/platform/new-id"
import { plannedRoll } from "../queries/import"
import type { RollWrite } from "../rules/import/plan"
import { type OpenRoll, onRoll, personSubject } from "./open"
import { enrol, writeVeteran } from "./veterans"

async function writeRoll(open: OpenRoll, planned: readonly RollWrite[]): Promise<Outcome<null>> {
  const { tx, actor } = open
  // Ids follow the order of the file.
  const ids = planned.map(() => newId()).sort()
  const writes = planned.map((write, at) => ({
    ...write,
    isNew: write.personId === null,
    personId: write.personId ?? ids[at] ?? newId(),
  }))
  const people = writes
    .filter(({ isNew }) => isNew)
    .map(({ personId, name, person }) => ({ ...person, id: personId, name }))
  for (const data of inParts(people)) await tx.person.createMany({ data })
  const changes = new Map(writes.filter(({ isNew }) => !isNew).map(({ personId, person }) => [personId, person]))
  const known = await tx.person.findMany({ where: { id: { in: [...changes.keys()] } } })
  await writeDetailsOfAll(
    tx,
    actor,
    known.map((person) => ({ personId: person.id, before: personData(person), change: changes.get(person.id) ?? {} })),
  )
  const added = await enrol(
    open,
    writes.filter(({ joins }) => joins),
  )
  if (!added.ok) return added
  for (const write of writes) {
    const { personId, details, health } = write
    await writeVeteran(tx, personId, details)
    if (health === "") continue
    await tx.healthRemark.create({ data: { personId, text: health } })
    await writeAudit(tx, actor, { action: "veterans.health_write", subject: personSubject(write) })
  }
  return accept(null)
}

/** Imports what the preview showed. Refusals: no_such_roll, and as `plannedRoll`, `confirmImport` and `enrol`. */
export const importRoll = (actor: Actor, input: ConfirmInput, now: Date): Promise<Outcome<Counts>> =>
  onRoll<Counts>(actor, now, async (open) => {
    const planned = await plannedRoll(open.tx, actor, input, now)
    return planned.ok
      ? confirmImport(open.tx, actor, planned.value, input, (writes) => writeRoll(open, writes))
      : planned
  })
