import { notFound } from "next/navigation"
import { cache } from "react"
import type { LinkTopic } from "@/lib/core/accounts/schema/link-rights"
import { delegateByToken, type LinkedDelegate } from "@/lib/core/accounts/store/delegates"
import { ownPart } from "@/lib/session/itineraries/queries/own"

/** The delegate's part of the published plan, read once per request. */
export const ownPlan = cache(ownPart)

/**
 * The delegate who belongs to the link of this request (read once per request). Not found for a wrong or revoked link.
 */
export const requireDelegate = cache(
  async (link: string, topic?: LinkTopic): Promise<LinkedDelegate> =>
    (await delegateByToken(link, topic)) ?? notFound(),
)
