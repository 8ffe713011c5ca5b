import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { authorOfDelegate, authorOfStandingLink } from "@/lib/deputies/suggestions/queries/own"
import type { LinkedAuthor } from "@/lib/deputies/suggestions/schema/inputs"

/** Whose pages they are, and the address of the link that has opened them. */
export type SuggestionsReader = { readonly author: LinkedAuthor; readonly home: string }

export async function readerOfPersonalLink(link: string): Promise<SuggestionsReader | null> {
  const delegate = await delegateByToken(link, "suggestions")
  const author = delegate && (await authorOfDelegate(delegate))
  return author && { author, home: `/p/${link}` }
}

export async function readerOfStandingLink(token: string): Promise<SuggestionsReader | null> {
  const link = await standingLinkByToken(token, "suggestions")
  const author = link && (await authorOfStandingLink(link))
  return author && { author, home: `/s/${token}` }
}
