import type { Prisma } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { maySeeAllTokens } from "./policy"

/** A filter for the tokens that the actor sees and may revoke. */
export const visibleTokens = (actor: Actor): Prisma.ApiTokenWhereInput =>
  maySeeAllTokens(actor) ? {} : { userId: actorId(actor) }

/** Those tokens, newest first. */
export const tokensFor = (actor: Actor) =>
  db().apiToken.findMany({
    where: visibleTokens(actor),
    omit: { tokenHash: true },
    include: { user: { select: { displayName: true, disabledAt: true } } },
    orderBy: { id: "desc" },
  })
