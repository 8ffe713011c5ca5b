import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { noteKnownPages } from "./known-links"
import {
  type IssuedLink,
  type LinkHolder,
  type LinkRefusal,
  lockLinkHolders,
  makeLinks,
  printableLink,
  slipLinksFor,
} from "./link-rows"

/** Records a name or the number of people, never a token. */
const record = (tx: Tx, actor: Actor, eventId: string, action: string, holders: readonly LinkHolder[]) =>
  writeAudit(tx, actor, {
    eventId,
    action,
    subject: {
      kind: "link",
      id: holders.length === 1 ? (holders[0]?.id ?? "") : eventId,
      title: holders.length === 1 ? (holders[0]?.person.name ?? "") : "",
    },
    after: { people: holders.length },
  })

/**
 * The current links of these people, for slips and messages. Creates missing ones. Printing again gives the same links.
 * Requires the area people or notices. Returned in the given order, one per person. Those `forSlips` open no joining details.
 */
export function linkTokensFor(
  actor: Actor,
  eventId: string,
  participationIds: readonly string[],
  { forSlips = false }: { forSlips?: boolean } = {},
): Promise<Outcome<IssuedLink[], LinkRefusal>> {
  return inTransaction(async (tx) => {
    const holders = await lockLinkHolders(tx, actor, eventId, participationIds, { listedUntil: null })
    if (!holders.ok) return holders
    const known = new Map(holders.value.map((holder) => [holder.id, printableLink(holder)]))
    const without = holders.value.filter((holder) => !known.get(holder.id))
    if (without.length > 0) {
      for (const link of await makeLinks(tx, without)) known.set(link.participationId, link)
      await record(tx, actor, eventId, "link.issue", without)
    }
    await noteKnownPages(tx, actor, participationIds)
    const links = [...new Set(participationIds)].flatMap((id) => known.get(id) ?? [])
    return accept(forSlips ? await slipLinksFor(tx, links) : links)
  })
}

/** Revokes all links of one person. Returns their number. */
export function revokeLink(
  actor: Actor,
  eventId: string,
  participationId: string,
): Promise<Outcome<{ revoked: number }, LinkRefusal>> {
  return inTransaction(async (tx) => {
    const holders = await lockLinkHolders(tx, actor, eventId, [participationId])
    if (!holders.ok) return holders
    const { count } = await tx.personalLink.updateMany({
      where: { participationId, revokedAt: null },
      data: { revokedAt: clock.now() },
    })
    if (count > 0) await record(tx, actor, eventId, "link.revoke", holders.value)
    return accept({ revoked: count })
  })
}
