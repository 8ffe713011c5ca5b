import { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { absenceListener, type Places } from "@/lib/core/contracts/absences"
import { OFFICE_ID } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { beforeCommit, type Tx } from "@/lib/platform/db"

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

/** The person's place in each event that had not ended before this day. */
async function placesFrom(tx: Tx, personId: string, day: string): Promise<Places[]> {
  const rows = await tx.participation.findMany({
    where: { personId, event: { archivedAt: null, endsOn: { gte: day }, id: { not: OFFICE_ID } } },
    orderBy: { eventId: "asc" },
  })
  return rows.map(({ id, eventId }) => ({ eventId, ids: [id] }))
}

/**
 * Tells the person's events of a death on this day, or with null that it was taken back. That comes last, because the caller settles the
 * rides of the household in its own way, and so it is no part of the caller's undo step.
 */
export function reportDeath(tx: Tx, actor: Actor, personId: string, day: string | null): void {
  beforeCommit(tx, async () => {
    for (const places of await placesFrom(tx, personId, day ?? ""))
      await absenceListener()?.[day === null ? "peopleReturned" : "peopleGo"]({ tx, actor, now: clock.now() }, places)
    return accept(null)
  })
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
  if ((await tx.death.count({ where: { personId } })) === 0) reportDeath(tx, actor, personId, day)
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
  reportDeath(tx, actor, personId, null)
  const subject = { kind: "person", id: personId, title: name }
  await writeAudit(tx, actor, { action: "directory.death_undo", subject })
}
