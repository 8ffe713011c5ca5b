import type { DelegateActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import type { Change } from "../schema"
import { changesFormat } from "../schema/itinerary"

/** What the version of one of a person's notices has changed in their schedule. Empty for the first version and for other notices. */
export async function loadNoticeChanges(
  { participationId }: Pick<DelegateActor, "participationId">,
  recipientId: string,
): Promise<readonly Change[]> {
  const notices = { some: { recipients: { some: { id: recipientId, participationId } } } }
  const row = await db().itinerary.findFirst({
    where: { participationId, version: { number: { gt: 1 }, notices } },
    select: { changes: true },
  })
  return row ? changesFormat.open(row.changes) : []
}
