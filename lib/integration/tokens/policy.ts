import { mayManageAccounts } from "@/lib/core/accounts/policy"
import { type Actor, actorId } from "@/lib/kernel/actor"
import type { TokenArea, TokenRights } from "./schema"

/** Users make tokens for themselves alone, because a token acts in its account's name. The command line makes them for anybody. */
export const mayMakeTokenFor = (actor: Actor, userId: string): boolean =>
  actor.kind === "system" || actorId(actor) === userId

/** Whoever manages accounts sees and revokes the tokens of all. */
export const maySeeAllTokens = (actor: Actor): boolean => mayManageAccounts(actor)

export const coversArea = ({ areas }: Pick<TokenRights, "areas">, area: TokenArea): boolean =>
  areas.length === 0 || areas.includes(area)
