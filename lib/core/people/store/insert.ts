import type { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { inParts } from "./in-parts"

type NewParticipation = Prisma.ParticipationCreateManyInput & { id: string }

/** Adds attendees to an event. Somebody who only owned tasks there keeps their id, tasks and link. Returns the rows with their stored ids. */
export async function insertParticipations(
  tx: Tx,
  eventId: string,
  rows: readonly NewParticipation[],
): Promise<NewParticipation[]> {
  if (rows.length === 0) return []
  const owners = await tx.participation.findMany({
    where: { eventId, tasksOnly: true },
    select: { id: true, personId: true },
  })
  const ownerIds = new Map(owners.map(({ personId, id }) => [personId, id]))
  const stored = rows.map((row) => ({ ...row, id: ownerIds.get(row.personId) ?? row.id }))
  for (const { id, ...data } of stored.filter(({ personId }) => ownerIds.has(personId)))
    await tx.participation.update({ where: { id }, data: { ...data, tasksOnly: false } })
  for (const data of inParts(stored.filter(({ personId }) => !ownerIds.has(personId))))
    await tx.participation.createMany({ data })
  return stored
}

/** `insertParticipations` for one attendee. */
export const insertParticipation = (tx: Tx, data: Prisma.ParticipationCreateManyInput): Promise<{ id: string }> =>
  tx.participation.upsert({
    where: { eventId_personId: { eventId: data.eventId, personId: data.personId } },
    create: data,
    update: { ...data, tasksOnly: false },
    select: { id: true },
  })
