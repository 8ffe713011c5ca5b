import type { FeedLinkDto, FeedSubject, RevokeFeed } from "@/lib/core/accounts/schema/feeds"
import type { Outcome } from "@/lib/kernel/outcome"

export type FeedProps = {
  subject: FeedSubject
  /** As returned by feedLinksOf (lib/core/accounts/store/feed-links.ts). */
  links: readonly FeedLinkDto[]
  /** The public address, without a trailing slash. */
  origin: string
  actions: {
    create: (input: FeedSubject) => Promise<Outcome<FeedLinkDto>>
    revoke: (input: RevokeFeed) => Promise<Outcome<null>>
  }
}
