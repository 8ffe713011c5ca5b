import { randomUUID } from "node:crypto"
import type { LiveLink } from "@/lib/core/accounts/schema/live-links"
import type { LinkSource, LinksInput } from "@/lib/core/contracts/links"
import { toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { mayKeepNeighbours } from "../policy"
import { hashOfLink } from "../queries/links"
import { endingAfter, mayChangeRequest, requestsWhere, seenBy } from "../queries/requests"
import { takeTurn } from "./open"

async function calendarLinks(tx: Tx, { actor, ids }: LinksInput): Promise<LiveLink[]> {
  if (!mayKeepNeighbours(actor)) return []
  const rows = await tx.neighbour.findMany({ where: { linkId: ids ? { in: ids } : { not: null } } })
  return rows.map(({ linkId, name, readAt }) => ({
    id: linkId as string,
    kind: "neighbour",
    holder: name,
    handOver: "byHand",
    href: "/neighbours/settings",
    usedAt: readAt,
  }))
}

async function requestLinks(tx: Tx, { actor, ids, now }: LinksInput): Promise<LiveLink[]> {
  const links: LiveLink[] = []
  for (const request of await requestsWhere(tx, {
    AND: [seenBy(actor), ids ? { id: { in: ids } } : endingAfter(now)],
  })) {
    if (!(await mayChangeRequest(actor, request, tx))) continue
    const handOver = request.time && request.time.to > toMinutes(now) ? "byHand" : "none"
    links.push({ id: request.id, kind: "request", holder: request.neighbourName, handOver, href: "/neighbours" })
  }
  return links
}

/** A request cannot be without a link. Revoking one gives it an address that nobody has been shown. */
export const liveLinks: LinkSource = {
  list: async (tx, input) => [...(await calendarLinks(tx, input)), ...(await requestLinks(tx, input))],
  async end(tx, ids, { renew }) {
    await takeTurn(tx)
    for (const before of ids) {
      const linkId = renew ? randomUUID() : null
      const data = { linkId, tokenHash: linkId && hashOfLink(linkId), readAt: null }
      await tx.neighbour.updateMany({ where: { linkId: before }, data })
      const id = newId()
      await tx.timeRequest.updateMany({ where: { id: before }, data: { id, tokenHash: hashOfLink(id) } })
    }
  },
}
