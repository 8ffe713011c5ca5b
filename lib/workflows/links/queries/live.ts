import type { LiveLink } from "@/lib/core/accounts/schema/live-links"
import type { LinkSource, LinksInput } from "@/lib/core/contracts/links"
import { endStandingLinksById } from "@/lib/core/directory/store/standing-links"
import { inParts } from "@/lib/core/people/store/in-parts"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, type Tx } from "@/lib/platform/db"
import { LINK_SOURCES } from "@/lib/workflows/nouns/answers/live-links"
import { standingLinks } from "./standing"

export const STANDING: LinkSource = { list: standingLinks, end: endStandingLinksById }
const SOURCES: readonly LinkSource[] = [STANDING, ...Object.values(LINK_SOURCES)]

export type SourcedLink = LiveLink & { readonly source: LinkSource }

/** The links of all nouns that work, and whose addresses the actor may know. */
export async function linksFor(tx: Tx, input: LinksInput, sources = SOURCES): Promise<SourcedLink[]> {
  const found: SourcedLink[][] = []
  for (const source of sources)
    for (const ids of input.ids ? inParts(input.ids) : [undefined])
      found.push((await source.list(tx, { ...input, ids })).map((link) => ({ ...link, source })))
  return found.flat()
}

export const idsKnownBy = async (tx: Tx, userId: string): Promise<string[]> =>
  (await tx.knownLink.findMany({ where: { userId }, select: { linkId: true } })).map(({ linkId }) => linkId)

/** An account that has been shown an address. `isOutsider`: it is disabled, or would not be shown the address today. */
export type Knower = { readonly id: string; readonly name: string; readonly isOutsider: boolean }

/** By link. It asks for each account apart, so give it one page of links. */
export async function knowersOf(links: readonly SourcedLink[], now: Date): Promise<Map<string, Knower[]>> {
  const known = await db().knownLink.findMany({ where: { linkId: { in: links.map(({ id }) => id) } } })
  const byUser = groupedBy(known, ({ userId }) => userId)
  const users = await db().user.findMany({ where: { id: { in: [...byUser.keys()] } }, orderBy: { id: "asc" } })
  const knowers = new Map(links.map(({ id }): [string, Knower[]] => [id, []]))
  for (const { id, displayName: name, role, personId, disabledAt } of users) {
    const theirs = links.filter((link) => byUser.get(id)?.some(({ linkId }) => linkId === link.id))
    const input = { actor: { kind: "user", id, name, role } as const, now, ids: theirs.map((link) => link.id) }
    const allowed = disabledAt ? [] : await linksFor(db(), input, [...new Set(theirs.map(({ source }) => source))])
    for (const link of theirs) {
      const isAllowed = link.personId === personId || allowed.some((other) => other.id === link.id)
      knowers.get(link.id)?.push({ id, name, isOutsider: disabledAt !== null || !isAllowed })
    }
  }
  return knowers
}
