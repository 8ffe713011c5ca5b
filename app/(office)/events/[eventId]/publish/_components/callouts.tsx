import { getLocale, getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { LinkButton } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import { openChannels } from "@/lib/core/channels/queries"
import type { EventHead } from "@/lib/core/events/schema"
import { mayEditOffice } from "@/lib/core/office/policy"
import type { UserActor } from "@/lib/kernel/actor"
import { momentLabel } from "@/lib/kernel/zoned"
import type { VersionHead } from "@/lib/session/itineraries/queries/versions"
import { findCheckTurnedOff } from "@/lib/workflows/publishing/queries/check-turned-off"
import { loadPublishedRecords } from "@/lib/workflows/review/queries/changes"

/** Who turned off the check by a second person, if anybody has. */
export async function CheckTurnedOff({ event }: { event: EventHead }): Promise<ReactNode> {
  const [t, locale, turnedOff] = await Promise.all([
    getTranslations("publishing"),
    getLocale(),
    findCheckTurnedOff(event.id),
  ])
  return (
    turnedOff && (
      <p className="m-0 text-ink-2 text-sm">
        {t("direct.turnedOff", { name: turnedOff.actorName, time: momentLabel(turnedOff.at, event.zone, locale) })}
      </p>
    )
  )
}

export async function NoMail({ actor }: { actor: UserActor }): Promise<ReactNode> {
  if ((await openChannels()).size > 0) return null
  const t = await getTranslations("publishing")
  const setUp = mayEditOffice(actor) && <LinkButton href="/admin/channels">{t("direct.setUpMail")}</LinkButton>
  return <Callout tone="amber" title={t("direct.noMail")} action={setUp} />
}

/** Leads to the result of each of a version's late changes, or else to its own. */
export async function FollowUpLinks({
  eventId,
  versionId,
}: {
  eventId: string
  versionId: string
}): Promise<ReactNode> {
  const [t, records] = await Promise.all([getTranslations("review"), loadPublishedRecords(versionId)])
  return (
    <div className="flex flex-wrap gap-2">
      {records.length === 0 ? (
        <LinkButton size="sm" href={`/events/${eventId}/change/${versionId}`}>
          {t("result")}
        </LinkButton>
      ) : null}
      {records.map(({ id, subjectName }) => (
        <LinkButton key={id} size="sm" href={`/events/${eventId}/change/${id}`}>
          {t("followUp", { subject: subjectName })}
        </LinkButton>
      ))}
    </div>
  )
}

/** Nothing waits. Leads to the prints. */
export async function UpToDate({ eventId, version }: { eventId: string; version: VersionHead }): Promise<ReactNode> {
  const [t, review] = await Promise.all([getTranslations("publishing"), getTranslations("review")])
  const base = `/events/${eventId}`
  return (
    <Callout
      tone="pine"
      title={t("direct.upToDate")}
      action={<LinkButton href={`${base}/print`}>{t("direct.print")}</LinkButton>}
    >
      <div className="mt-1 flex flex-wrap gap-2">
        <FollowUpLinks eventId={eventId} versionId={version.id} />
        <LinkButton tone="quiet" size="sm" href={`${base}/publish?again=${(version.number ?? 0) + 1}`}>
          {review("again")}
        </LinkButton>
      </div>
    </Callout>
  )
}
