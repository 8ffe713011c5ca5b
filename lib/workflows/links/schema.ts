import { z } from "zod"
import { LINK_KINDS, type LiveLink } from "@/lib/core/accounts/schema/live-links"
import { directoryView, PAGE_SIZE } from "@/lib/core/directory/schema/inputs"
import { idInput } from "@/lib/core/events/schema"

/** What the address of the page of links may say. `knownBy`: an account. */
export const linksView = directoryView.pick({ q: true, page: true }).extend({
  kind: z.enum(["", "limited", ...LINK_KINDS]).catch(""),
  knownBy: z.string().max(64).catch(""),
  sort: z.enum(["", "holder", "-holder", "used", "-used"]).catch(""),
})
export type LinksView = z.output<typeof linksView>

export const endLinksInput = z.object({ linkIds: z.array(idInput).min(1).max(PAGE_SIZE), renew: z.boolean() })

export type NamedLink = Pick<LiveLink, "id" | "kind" | "holder" | "event" | "href">

/** `unreached`: the people whom no channel reaches. `byHand`: the links whose successors no message carries. */
export type EndedLinks = {
  readonly count: number
  readonly unreached: readonly string[]
  readonly byHand: readonly NamedLink[]
}
