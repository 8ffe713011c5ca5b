import { linkToken, linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { derivedKey } from "@/lib/platform/secret"

const tokenOf = (id: string): string => linkToken(id, derivedKey("neighbour-link"))

/** What is stored of the link that is derived from this id. */
export const hashOfLink = (id: string): string => linkTokenHash(tokenOf(id))

/** Null when the link was made with an earlier secret: it still works, but cannot be shown again. */
export const shownToken = (id: string, tokenHash: string | null): string | null =>
  hashOfLink(id) === tokenHash ? tokenOf(id) : null
