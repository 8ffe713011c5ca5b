import { mayCheckVersion, mayRunEvent } from "@/lib/core/events/policy"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import type { MinutesPageData } from "./minutes"

/** `isOutside`: they do not see the event yet, as is usual for a small meeting. */
type Signer = { readonly id: string; readonly name: string; readonly isOutside: boolean }

/** The accounts that the actor can ask to sign, the event's own first. Only whoever runs the event can bring in another. */
export async function signersFor(
  actor: Actor,
  { event, membership, row }: MinutesPageData,
  tx: Tx = db(),
): Promise<Signer[]> {
  const users = await tx.user.findMany({
    where: { disabledAt: null },
    select: { id: true, displayName: true, role: true },
    orderBy: { id: "asc" },
  })
  const members = new Set((await tx.eventMember.findMany({ where: { eventId: event.id } })).map(({ userId }) => userId))
  const rank = ({ id, role }: (typeof users)[number]): number =>
    (members.has(id) ? 0 : 2) + (role === "CHECKER" ? 0 : 1)
  return users
    .sort((a, b) => rank(a) - rank(b))
    .flatMap(({ id, displayName: name, role }) => {
      const signs = (own: typeof membership) =>
        mayCheckVersion({ kind: "user", id, name, role }, own, row?.authorIds ?? [])
      if (signs(members.has(id) ? { areas: [] } : null)) return { id, name, isOutside: false }
      return signs({ areas: [] }) && mayRunEvent(actor, membership) ? { id, name, isOutside: true } : []
    })
}
