import { writeAudits } from "@/lib/core/audit/store"
import { deletedFrom, type RemovedRows } from "@/lib/core/undo-steps/schema/removed"
import { restoreRows } from "@/lib/core/undo-steps/store/restore-rows"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { participantInput } from "../schema"
import type { PersonChange } from "../schema/step"
import { LAST_ADDRESS } from "./addresses"
import type { EditRefusal } from "./edit"
import { participationData, personData } from "./person-data"
import { replaceTaskEntry } from "./task-entry"

/**
 * Puts people back on the list with all that was `removed` with them. Whoever is still known to other events keeps the details they
 * have there. Somebody whose own rows the step does not hold is made from the values that it does.
 */
export async function bringBack(
  tx: Tx,
  actor: Actor,
  eventId: string,
  people: readonly PersonChange[],
  removed: RemovedRows,
  action: string,
): Promise<Outcome<null, EditRefusal>> {
  const groups = new Set((await tx.group.findMany({ where: { eventId }, select: { id: true } })).map(({ id }) => id))
  const kept = new Set(
    [...deletedFrom(removed, "Person"), ...deletedFrom(removed, "Participation")].map(({ id }) => id),
  )
  const taskRows: RemovedRows[] = []
  for (const { id, personId, name, after } of people) {
    const values = participantInput.parse(after)
    if (values.groupId !== "" && !groups.has(values.groupId)) return refuse({ code: "no_such_group" })
    const person = await tx.person.findUnique({
      where: { id: personId },
      select: { participations: { where: { eventId }, select: { id: true, tasksOnly: true, listedUntil: true } } },
    })
    const entry = person?.participations[0]
    if (entry?.id === id && entry.listedUntil) {
      await tx.participation.update({ where: { id }, data: { listedUntil: null } })
      continue
    }
    if (entry && !entry.tasksOnly) return refuse({ code: "already_listed", name })
    if (entry) taskRows.push(await replaceTaskEntry(tx, eventId, entry.id, id))
    if (!person && !kept.has(personId)) await tx.person.create({ data: { id: personId, ...personData(values) } })
    if (kept.has(id)) continue
    const groupId = values.groupId || null
    await tx.participation.create({ data: { id, eventId, personId, groupId, ...participationData(values) } })
  }
  await restoreRows(tx, removed)
  const ids = people.map(({ id }) => id)
  // A substitute cannot come back without the person they stand for.
  if ((await tx.participation.count({ where: { id: { in: ids } } })) < people.length)
    return refuse({ code: "no_such_person" })
  for (const rows of taskRows) await restoreRows(tx, rows)
  const records = people.map(({ id, name, after }) => ({
    eventId,
    action,
    subject: { kind: "participation", id, title: name },
    after,
  }))
  await writeAudits(tx, actor, records)
  await tx.heardFact.deleteMany({ where: { part: LAST_ADDRESS, participationId: { in: ids } } })
  return accept(null)
}
