import { getTranslations } from "next-intl/server"
import { createFeedAction, revokeFeedAction } from "@/app/(office)/feeds/actions"
import { FeedLinks } from "@/components/core/feeds/feed-links"
import { Panel } from "@/components/ui/panel"
import { feedLinksOf } from "@/lib/core/accounts/store/feed-links"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Actor } from "@/lib/kernel/actor"
import { baseUrl } from "@/lib/platform/base-url"

const ACTIONS = { create: createFeedAction, revoke: revokeFeedAction }

/** Turns the link to the public programme on and off. Shown to those who edit the event's meetings. */
export async function ProgrammePanel({ actor, eventId }: { actor: Actor; eventId: string }) {
  const subject = { kind: "PROGRAMME", subjectId: eventId } as const
  const [links, t] = await Promise.all([feedLinksOf(actor, subject), getTranslations("exchange")])
  if (!links) return null
  return (
    <Panel title={t("feeds.open.PROGRAMME")}>
      <FeedLinks subject={subject} links={links} origin={(await loadLinkAddress()) ?? baseUrl()} actions={ACTIONS} />
    </Panel>
  )
}
