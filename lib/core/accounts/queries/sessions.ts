import type { UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"

export type OwnSession = {
  readonly id: string
  readonly startedAt: Date
  readonly seenAt: Date
  readonly address: string | null
  readonly device: string
}

/** Where the user is signed in, the latest used first. */
export const ownSessions = (actor: UserActor): Promise<OwnSession[]> =>
  db().session.findMany({
    where: { userId: actor.id },
    orderBy: [{ seenAt: "desc" }, { id: "asc" }],
    select: { id: true, startedAt: true, seenAt: true, address: true, device: true },
  })

/** How many recovery codes the user has not used yet. */
export async function recoveryCodesLeft(actor: UserActor): Promise<number> {
  const user = await db().user.findUnique({ where: { id: actor.id }, select: { recoveryCodes: true } })
  return user?.recoveryCodes.length ?? 0
}
