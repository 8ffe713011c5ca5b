import { linkTokensFor, revokeLink } from "@/lib/core/accounts/store/links"
import type { Actor } from "@/lib/kernel/actor"

/** Revokes a person's link to an event, if they have one, and returns the path of a new one. */
export async function newLink(actor: Actor, eventId: string, participationId: string): Promise<string> {
  await revokeLink(actor, eventId, participationId)
  const links = await linkTokensFor(actor, eventId, [participationId])
  if (!links.ok) throw new Error(links.refusal.code)
  return links.value[0].path
}
