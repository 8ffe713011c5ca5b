import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import type { GroupRow } from "../schema"
import { ON_LIST } from "./listing"
import { GROUP_COLUMNS } from "./participants"

export type GroupWithSize = GroupRow & { people: number }

/** The delegations and work groups of the event with their sizes. Null when the actor may not see the event. */
export async function groupListFor(
  actor: Actor,
  eventId: string,
): Promise<{ groups: GroupWithSize[]; mayEdit: boolean } | null> {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const rows = await db().group.findMany({
    where: { eventId },
    select: GROUP_COLUMNS,
    orderBy: [{ kind: "asc" }, { position: "asc" }, { id: "asc" }],
  })
  const people = await db().participation.groupBy({
    by: ["groupId"],
    where: { eventId, ...ON_LIST },
    _count: true,
  })
  const sizes = new Map(people.map(({ groupId, _count }) => [groupId, _count]))
  const groups = rows.map((group) => ({ ...group, people: sizes.get(group.id) ?? 0 }))
  return { groups, mayEdit: mayEditArea(actor, access.membership, "people") }
}
