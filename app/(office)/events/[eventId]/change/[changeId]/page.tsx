import { notFound, redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { EventUntold } from "@/app/(office)/today/untold/event-untold"
import { buttonClass, LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { Callout } from "@/components/ui/panel"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf, eventTraits } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { printedCards } from "@/lib/session/documents/queries/prints"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { loadConcernedIds } from "@/lib/workflows/late-change/queries/concerned"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { progressOf } from "@/lib/workflows/late-change/queries/progress"
import { headingOf, wayBack } from "@/lib/workflows/late-change/rules/record"
import { Grounds } from "../_components/grounds"
import { ChangeProgress } from "../_components/progress"
import { RecordAreas } from "../_components/record-areas"
import { UndoButton } from "../_components/undo-button"

type Props = { params: Promise<{ eventId: string; changeId: string }> }

export async function generateMetadata() {
  return { title: (await getTranslations("lateChange"))("title") }
}

/** What was done for one late change, who still has to act, and the papers it needs. */
export default async function ChangeRecordPage({ params }: Props) {
  const actor = await requireActor()
  const { eventId, changeId } = await params
  const found = await changesOf(actor, eventId, changeId)
  // A checker who follows a link to the record reads it in the review.
  if (!found && actor.role === "CHECKER" && (await eventFor(actor, eventId))) redirect(`/events/${eventId}/publish`)
  const [change] = found?.changes ?? []
  if (!found || !change) notFound()
  const [t, locale] = await Promise.all([getTranslations("lateChange"), currentLocale()])
  const { zone } = found.event
  const { record, at, byName, undoneAt, undoneByName, version } = change
  const lines = await progressOf(found.event, change)
  const now = clock.now()
  const concernedIds = await loadConcernedIds(eventId, change)
  const matters = version?.publishedAt
    ? (await untoldFor(actor, now, eventId)).matters.filter(({ open }) =>
        open.some(
          ({ news, createdAt, participationId }) => news && createdAt >= at && concernedIds.has(participationId),
        ),
      )
    : []
  // The list of cards to change is made by comparing with the printed ones.
  const printed = await printedCards(eventId)
  const paper = (meeting: string, kind: "card-changes" | "sign-in") =>
    `/api/events/${eventId}/documents/${kind}?${new URLSearchParams({ version: `${version?.number ?? "draft"}`, meeting })}`
  return (
    <>
      <PageHead
        title={t("record.title", {
          name: record.subject.name,
          what: t(`whats.${headingOf(record)}`, { assembly: assemblyOf(found.event) }),
        })}
        lead={t("record.lead", { time: momentLabel(at, zone, locale), by: byName })}
        actions={
          <>
            <LinkButton href={`/events/${eventId}/change/records`}>{t("records")}</LinkButton>
            <LinkButton href={`/events/${eventId}/change`}>{t("again")}</LinkButton>
            {record.newcomer && !undoneAt && !eventTraits(found.event).followsCongressRules ? (
              <LinkButton href={`/events/${eventId}/people/${record.newcomer.id}`}>{t("record.enterNeeds")}</LinkButton>
            ) : null}
            {undoneAt ? null : (
              <a
                className={buttonClass(matters.length > 0 ? "plain" : "primary")}
                href={`/api/events/${eventId}/documents/change/${changeId}`}
                target="_blank"
                rel="noreferrer"
              >
                {t("record.papers")}
              </a>
            )}
            {undoneAt ? null : <UndoButton {...{ eventId, changeId }} />}
          </>
        }
      />
      <div className="grid gap-4">
        <Grounds record={record} />
        {undoneAt ? (
          <Callout tone="amber">
            {t("record.undone", { time: momentLabel(undoneAt, zone, locale), name: undoneByName ?? "" })}
          </Callout>
        ) : null}
        {version?.publishedAt ? (
          <EventUntold actor={actor} eventId={eventId} matters={matters} now={now} only={concernedIds} />
        ) : null}
        {lines.length > 0 ? (
          <ChangeProgress eventId={eventId} changeId={changeId} lines={lines} small={isSmallMeeting(found.event)} />
        ) : null}
        {undoneAt ? (
          <>
            <RecordAreas record={wayBack(record)} zone={zone} />
            <h2 className="m-0 font-semibold text-[15px]">{t("record.original")}</h2>
          </>
        ) : null}
        <RecordAreas
          record={record}
          zone={zone}
          papers={
            undoneAt
              ? undefined
              : (meetingId) => (
                  <span className="no-print mt-1 flex gap-2">
                    {printed.has(meetingId) ? (
                      <a className={buttonClass("plain", "sm")} href={paper(meetingId, "card-changes")}>
                        {t("record.cardSheet")}
                      </a>
                    ) : null}
                    <a className={buttonClass("plain", "sm")} href={paper(meetingId, "sign-in")}>
                      {t("record.signIn")}
                    </a>
                  </span>
                )
          }
        />
      </div>
    </>
  )
}
