import { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"

type Named = { readonly personId: string; readonly name: string }

/** The memberships that a death has ended, each with the last day that it had before. It is stored: only add to it. */
const endedMemberships = z.array(z.object({ id: z.string(), untilDay: z.string().nullable() }))

/** Has the findings and the rolls of these persons' events made anew, but not of small meetings up to the day `unchangedUntil`. */
export const raiseDrafts = (
  tx: Tx,
  personIds: readonly string[],
  unchangedUntil = "",
): Promise<number> => tx.$executeRaw`
  UPDATE "Event" SET "draftRevision" = "draftRevision" + 1 WHERE id IN (
    SELECT id FROM "Event" WHERE "archivedAt" IS NULL AND (kind <> 'meeting' OR "endsOn" > ${unchangedUntil})
      AND id IN (SELECT "eventId" FROM "Participation" WHERE "personId" = ANY(${[...personIds]})) ORDER BY id FOR UPDATE)`

async function restoreMemberships(tx: Tx, personId: string): Promise<void> {
  const death = await tx.death.findUnique({ where: { personId } })
  for (const { id, untilDay } of endedMemberships.parse(death?.ended ?? [])) {
    const member = await tx.bodyMember.findUnique({ where: { id } })
    const later = { personId, bodyId: member?.bodyId, fromDay: { gt: member?.fromDay } }
    // Nobody is a member of one body twice on one day.
    if (member && (await tx.bodyMember.count({ where: later })) === 0)
      await tx.bodyMember.update({ where: { id }, data: { untilDay } })
  }
}

/** Enters a death, or corrects its day, and ends the person's memberships with it. Callers check the right. */
export async function writeDeath(tx: Tx, actor: Actor, { personId, name }: Named, day: string): Promise<void> {
  await raiseDrafts(tx, [personId])
  await restoreMemberships(tx, personId)
  const members = await tx.bodyMember.findMany({
    where: { personId, OR: [{ untilDay: null }, { untilDay: { gt: day } }] },
  })
  for (const { id, fromDay } of members)
    await tx.bodyMember.update({ where: { id }, data: { untilDay: fromDay > day ? fromDay : day } })
  const data = { day, ended: endedMemberships.parse(members) }
  await tx.death.upsert({ where: { personId }, create: { ...data, personId }, update: data })
  const subject = { kind: "person", id: personId, title: name }
  await writeAudit(tx, actor, { action: "directory.death", subject, after: { time: day } })
}

/** Takes back a death that was entered by mistake. Callers check the right. */
export async function removeDeath(tx: Tx, actor: Actor, { personId, name }: Named): Promise<void> {
  await raiseDrafts(tx, [personId])
  await restoreMemberships(tx, personId)
  await tx.death.deleteMany({ where: { personId } })
  const subject = { kind: "person", id: personId, title: name }
  await writeAudit(tx, actor, { action: "directory.death_undo", subject })
}
