import { eventsAllowing } from "@/lib/core/events/queries/access"
import type { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { mayIssueLinks } from "../policy"

/** A filter for the events in which the actor may issue personal links. */
export async function linkedEvents(tx: Tx, actor: Actor): Promise<Prisma.EventWhereInput> {
  if (mayIssueLinks(actor, null)) return {}
  if (mayIssueLinks(actor, { areas: [] })) return { members: { some: { userId: actorId(actor) } } }
  return { id: { in: await eventsAllowing(actor, mayIssueLinks, tx) } }
}
