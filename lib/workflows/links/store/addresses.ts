import { noteKnownLinks } from "@/lib/core/accounts/store/known-links"
import { limitsOf, linksOf, standingPathOf } from "@/lib/core/directory/queries/standing-links"
import type { LinkHolder } from "@/lib/core/directory/schema/inputs"
import type { Actor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { knowersOf, linksFor, STANDING } from "../queries/live"

type StandingLinkLine = {
  readonly id: string
  /** Null when the actor may not know it. */
  readonly path: string | null
  /** The guarded nouns that a limited link opens. Null when it has no limit. */
  readonly nouns: string[] | null
  /** The accounts that have been shown the address and would not be today. */
  readonly outsiders: readonly string[]
}

/** The valid links of a holder: one, or two after a merge. The addresses count as shown. Callers check that the actor sees the holder. */
export async function standingLinksFor(actor: Actor, holder: LinkHolder): Promise<StandingLinkLine[]> {
  const now = clock.now()
  const links = await db().standingLink.findMany({ where: linksOf(holder), orderBy: { createdAt: "asc" } })
  const shown = await linksFor(db(), { actor, now, ids: links.map(({ id }) => id) }, [STANDING])
  const knowers = await knowersOf(shown, now)
  await noteKnownLinks(db(), actor, [...knowers.keys()])
  return Promise.all(
    links.map(async (link) => ({
      id: link.id,
      path: knowers.has(link.id) ? standingPathOf(link) : null,
      nouns: (await limitsOf(link)).nouns,
      outsiders: (knowers.get(link.id) ?? []).filter(({ isOutsider }) => isOutsider).map(({ name }) => name),
    })),
  )
}
