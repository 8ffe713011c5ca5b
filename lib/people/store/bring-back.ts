import { writeAudits } from "@/lib/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { participantInput } from "../schema"
import type { PersonChange } from "../schema/step"
import type { EditRefusal } from "./edit"
import { participationData, personData } from "./person-data"

/** Puts people back on the list, with the ids they had. Whoever is still known to other events keeps the details they have there. */
export async function bringBack(
  tx: Tx,
  actor: Actor,
  eventId: string,
  people: readonly PersonChange[],
  action: string,
): Promise<Outcome<null, EditRefusal>> {
  const groups = new Set((await tx.group.findMany({ where: { eventId }, select: { id: true } })).map(({ id }) => id))
  for (const { id, personId, name, after } of people) {
    const values = participantInput.parse(after)
    if (values.groupId !== "" && !groups.has(values.groupId)) return refuse({ code: "no_such_group" })
    const person = await tx.person.findUnique({
      where: { id: personId },
      select: { participations: { where: { eventId }, select: { id: true } } },
    })
    if (person?.participations.length) return refuse({ code: "already_listed", name })
    if (!person) await tx.person.create({ data: { id: personId, ...personData(values) } })
    const groupId = values.groupId || null
    await tx.participation.create({ data: { id, eventId, personId, groupId, ...participationData(values) } })
  }
  const records = people.map(({ id, name, after }) => ({
    eventId,
    action,
    subject: { kind: "participation", id, title: name },
    after,
  }))
  await writeAudits(tx, actor, records)
  return accept(null)
}
