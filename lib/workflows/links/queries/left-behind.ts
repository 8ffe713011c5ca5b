import { mayIssueLinks, mayManageAccounts } from "@/lib/core/accounts/policy"
import { type Actor, THE_PROGRAM } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import type { NamedLink } from "../schema"
import { idsKnownBy, linksFor } from "./live"

/** The officer who keeps the accounts sees no events. */
export const namedFor = (actor: Actor, { id, kind, holder, event, href }: NamedLink): NamedLink => ({
  id,
  kind,
  holder,
  href: mayIssueLinks(actor, null) ? href : "",
  event: mayIssueLinks(actor, null) ? event : undefined,
})

/** The disabled accounts that have been shown any address. None for those who do not keep the accounts. */
export const leaversFor = async (actor: Actor) =>
  mayManageAccounts(actor)
    ? db().user.findMany({
        where: { disabledAt: { not: null }, knownLinks: { some: {} } },
        select: { id: true, displayName: true, personId: true },
        orderBy: { id: "asc" },
      })
    : []

/** `isOwn`: it is the link of the account's own person, which is revoked and not replaced. */
export type LeftLinks = { userId: string; name: string; links: (NamedLink & { isOwn: boolean })[] }

/** The links that still work and whose addresses a disabled account knows. */
export async function linksLeftBehind(actor: Actor, now: Date): Promise<LeftLinks[]> {
  const left: LeftLinks[] = []
  for (const { id, displayName: name, personId } of await leaversFor(actor)) {
    const live = await linksFor(db(), { actor: THE_PROGRAM, now, ids: await idsKnownBy(db(), id) })
    const links = live.map((link) => ({ ...namedFor(actor, link), isOwn: link.personId === personId }))
    if (links.length > 0) left.push({ userId: id, name, links })
  }
  return left
}
