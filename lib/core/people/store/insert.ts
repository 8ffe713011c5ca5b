import type { Prisma } from "@/lib/generated/prisma/client"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { listingMoment, ON_LIST } from "../queries/listing"
import { inParts } from "./in-parts"

type NewParticipation = Prisma.ParticipationCreateManyInput & { id: string }

const ATTENDING = { sessionsOnly: false, absentDays: [] }

/** Adds attendees to an event. Somebody who only owned tasks or spoke there, or has left its list, keeps their id, tasks and link. Returns the rows with their stored ids. */
export async function insertParticipations(
  tx: Tx,
  eventId: string,
  rows: readonly NewParticipation[],
): Promise<NewParticipation[]> {
  if (rows.length === 0) return []
  const listedFrom = await listingMoment(tx, eventId, clock.now())
  const owners = await tx.participation.findMany({
    where: { eventId, OR: [{ tasksOnly: true }, { sessionsOnly: true }, { listedUntil: { not: null } }] },
    select: { id: true, personId: true, tasksOnly: true, sessionsOnly: true },
  })
  const ownerIds = new Map(owners.map(({ personId, id }) => [personId, id]))
  const returning = new Set(owners.filter(({ tasksOnly }) => !tasksOnly).map(({ personId }) => personId))
  const stored = rows.map((row) => ({
    ...row,
    ...(listedFrom && !returning.has(row.personId) && { listedFrom }),
    id: ownerIds.get(row.personId) ?? row.id,
  }))
  const speakerIds = owners.filter(({ sessionsOnly }) => sessionsOnly).map(({ id }) => id)
  const attending = stored.map(({ id }) => id).filter((id) => speakerIds.includes(id))
  if (attending.length > 0) await tx.participation.updateMany({ where: { id: { in: attending } }, data: ATTENDING })
  for (const { id, ...data } of stored.filter(({ personId }) => ownerIds.has(personId)))
    await tx.participation.update({ where: { id }, data: { ...data, ...ON_LIST } })
  for (const data of inParts(stored.filter(({ personId }) => !ownerIds.has(personId))))
    await tx.participation.createMany({ data })
  return stored
}

/** `insertParticipations` for one attendee. */
export async function insertParticipation(tx: Tx, data: Prisma.ParticipationCreateManyInput): Promise<{ id: string }> {
  const { eventId, personId } = data
  const listedFrom = await listingMoment(tx, eventId, clock.now())
  if (listedFrom)
    await tx.participation.updateMany({ where: { eventId, personId, tasksOnly: true }, data: { listedFrom } })
  await tx.participation.updateMany({ where: { eventId, personId, sessionsOnly: true }, data: ATTENDING })
  return tx.participation.upsert({
    where: { eventId_personId: { eventId, personId } },
    create: { ...data, listedFrom },
    update: { ...data, ...ON_LIST },
    select: { id: true },
  })
}
