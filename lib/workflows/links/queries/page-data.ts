import { LINK_KINDS, type LiveLink } from "@/lib/core/accounts/schema/live-links"
import { mayOpenDirectory } from "@/lib/core/directory/policy"
import { pageOf } from "@/lib/core/directory/rules/paging"
import type { Paged } from "@/lib/core/directory/schema/inputs"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import type { LinksView } from "../schema"
import { idsKnownBy, type Knower, knowersOf, linksFor } from "./live"

type LinkLine = LiveLink & { readonly usedAt: Date | null; readonly knowers: readonly Knower[] }

const NAMES = new Intl.Collator("zh-CN")
const byHolder = (a: LiveLink, b: LiveLink): number => NAMES.compare(a.holder, b.holder) || (a.id < b.id ? -1 : 1)
const ORDERS = {
  "": (a: LiveLink, b: LiveLink) => LINK_KINDS.indexOf(a.kind) - LINK_KINDS.indexOf(b.kind) || byHolder(a, b),
  holder: byHolder,
  used: (a: LiveLink, b: LiveLink) => (a.usedAt?.getTime() ?? 0) - (b.usedAt?.getTime() ?? 0) || byHolder(a, b),
}

/** One page of the links that the actor may manage, and the accounts that know any link. Null for those who have no directory. */
export async function linksPage(
  actor: Actor,
  { q, kind, knownBy, sort, page }: LinksView,
  now: Date,
): Promise<(Paged<LinkLine> & { accounts: { id: string; name: string }[] }) | null> {
  if (!mayOpenDirectory(actor)) return null
  const uses = new Map((await db().linkUse.findMany()).map(({ linkId, at }) => [linkId, at]))
  const ids = knownBy === "" ? undefined : await idsKnownBy(db(), knownBy)
  const found = (await linksFor(db(), { actor, now, ids }))
    .filter((link) => kind === "" || link.kind === kind || (kind === "limited" && link.isLimited))
    .filter(({ holder, event }) => holder.includes(q) || event?.title.includes(q))
    .map((link) => ({ ...link, usedAt: link.usedAt ?? uses.get(link.id) ?? null }))
    .sort(ORDERS[sort.replace("-", "") as keyof typeof ORDERS])
  if (sort.startsWith("-")) found.reverse()
  const { skip, take, ...paging } = pageOf(found.length, page)
  const shown = found.slice(skip, skip + take)
  const knowers = await knowersOf(shown, now)
  const users = await db().user.findMany({ where: { knownLinks: { some: {} } }, orderBy: { id: "asc" } })
  return {
    ...paging,
    rows: shown.map(({ source: _, ...link }) => ({ ...link, knowers: knowers.get(link.id) ?? [] })),
    accounts: users.map(({ id, displayName }) => ({ id, name: displayName })),
  }
}
