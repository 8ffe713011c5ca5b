import type { Actor, UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { officeSettingsOf } from "./settings"

/** `others`: the names of those who can approve instead. */
export type OwnApprovalRefusal = {
  readonly code: "own_approval"
  readonly others: readonly string[]
  readonly hasOthers: boolean
}

type Approval = {
  /** Whether who approves is who asked. */
  readonly isOwn: boolean
  /** Whether another account can approve it. `eventIds`: the events of which it is a member. */
  readonly mayApprove: (user: UserActor, eventIds: readonly string[]) => boolean
}

/** A refusal names at most so many of the others. */
const NAMED = 5

/** Nobody approves their own request, unless the office allows it. The caller stores `selfApproved` with the approval. */
export async function checkOwnApproval(
  tx: Tx,
  actor: Actor,
  { isOwn, mayApprove }: Approval,
): Promise<Outcome<{ selfApproved: boolean }, OwnApprovalRefusal>> {
  if (!isOwn || (await officeSettingsOf(tx)).selfApproval) return accept({ selfApproved: isOwn })
  const users = await tx.user.findMany({
    where: { disabledAt: null },
    select: { id: true, displayName: true, role: true, memberships: { select: { eventId: true } } },
    orderBy: { displayName: "asc" },
  })
  const others = users
    .filter(({ id, displayName: name, role, memberships }) => {
      const eventIds = memberships.map(({ eventId }) => eventId)
      return !(actor.kind === "user" && actor.id === id) && mayApprove({ kind: "user", id, name, role }, eventIds)
    })
    .map(({ displayName }) => displayName)
  return refuse({ code: "own_approval", others: others.slice(0, NAMED), hasOthers: others.length > 0 })
}

/** Whether the actor's account is tied to one of these persons. */
export const isOneOf = async (tx: Tx, actor: Actor, personIds: readonly string[]): Promise<boolean> =>
  actor.kind === "user" && (await tx.user.count({ where: { id: actor.id, personId: { in: [...personIds] } } })) > 0
