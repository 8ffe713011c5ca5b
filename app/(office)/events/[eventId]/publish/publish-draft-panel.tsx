import { getLocale, getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { DryRunButton } from "@/components/core/notices/dry-run-button"
import { LinkButton } from "@/components/ui/button"
import { Callout, Panel } from "@/components/ui/panel"
import { openChannels } from "@/lib/core/channels/queries"
import { mayEditOffice } from "@/lib/core/office/policy"
import type { UserActor } from "@/lib/kernel/actor"
import { momentLabel } from "@/lib/kernel/zoned"
import { findCheckTurnedOff } from "@/lib/workflows/publishing/queries/check-turned-off"
import type { PublishPageData } from "@/lib/workflows/publishing/queries/page-data"
import { tryPublishingAction } from "../notices/actions"
import { PublishDraftForm } from "./publish-draft-form"

type Props = { actor: UserActor; pageData: PublishPageData }

/** Publishing in an event without a second person's check: who will be notified, and one button. */
export async function PublishDraftPanel({ actor, pageData }: Props): Promise<ReactElement> {
  const { event, published, toTell: count, readiness, next } = pageData
  const { id: eventId, draftRevision, zone } = event
  const [t, locale] = await Promise.all([getTranslations("publishing"), getLocale()])
  const turnedOff = await findCheckTurnedOff(eventId)
  const record = turnedOff && (
    <p className="m-0 text-ink-2 text-sm">
      {t("direct.turnedOff", { name: turnedOff.actorName, time: momentLabel(turnedOff.at, zone, locale) })}
    </p>
  )
  if (published?.draftRevision === draftRevision && next.people.length === 0)
    return (
      <Callout
        tone="pine"
        title={t("direct.upToDate")}
        action={<LinkButton href={`/events/${eventId}/print`}>{t("direct.print")}</LinkButton>}
      >
        {record}
      </Callout>
    )
  const isBlocked = readiness.blockers.length > 0
  const setUp = mayEditOffice(actor) && <LinkButton href="/admin/channels">{t("direct.setUpMail")}</LinkButton>
  return (
    <Panel padded>
      <div className="flex flex-col gap-3">
        <p className="m-0">{t(published ? "publishChanged" : "direct.first", { count })}</p>
        {count > 0 && (await openChannels()).size === 0 ? (
          <Callout tone="amber" title={t("direct.noMail")} action={setUp} />
        ) : null}
        <PublishDraftForm
          draft={{ eventId, draftRevision, number: (published?.number ?? 0) + 1 }}
          zone={zone}
          isBlocked={isBlocked}
        >
          {isBlocked || count === 0 ? null : <DryRunButton action={tryPublishingAction} input={{ eventId }} />}
        </PublishDraftForm>
        {record}
      </div>
    </Panel>
  )
}
