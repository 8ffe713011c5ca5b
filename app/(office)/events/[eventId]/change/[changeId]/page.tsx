import { notFound, redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { buttonClass, LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { Callout } from "@/components/ui/panel"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf, eventTraits } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { absenteesFor } from "@/lib/core/leave/queries/periods"
import { momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { printedCards } from "@/lib/session/documents/queries/prints"
import { loadConcernedIds } from "@/lib/workflows/late-change/queries/concerned"
import { loadCoversOfChange } from "@/lib/workflows/late-change/queries/covers"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { progressOf } from "@/lib/workflows/late-change/queries/progress"
import { appliedVersionFor, withReturnedSeats } from "@/lib/workflows/late-change/queries/result"
import { groupCardChanges } from "@/lib/workflows/late-change/rules/card-changes"
import { headingOf, leaveIdOf, wayBack } from "@/lib/workflows/late-change/rules/record"
import { Grounds } from "../_components/grounds"
import { ChangeProgress } from "../_components/progress"
import { RecordAreas } from "../_components/record-areas"
import { ChangeResult } from "../_components/result"
import { ReturnButton } from "../_components/return-button"
import { UndoButton } from "../_components/undo-button"
import { Calls } from "./calls"
import { VersionResult } from "./version-result"

type Props = { params: Promise<{ eventId: string; changeId: string }> }

export async function generateMetadata() {
  return { title: (await getTranslations("lateChange"))("title") }
}

/** What is to be done after one late change, or after a version, whose id then stands in its place. */
export default async function ChangeRecordPage({ params }: Props) {
  const actor = await requireActor()
  const { eventId, changeId } = await params
  const found = await changesOf(actor, eventId, changeId)
  // A checker who follows a link to the record reads it in the review.
  if (!found && actor.role === "CHECKER" && (await eventFor(actor, eventId))) redirect(`/events/${eventId}/publish`)
  const [change] = found?.changes ?? []
  if (!found) notFound()
  if (!change)
    return <VersionResult actor={actor} {...((await appliedVersionFor(actor, eventId, changeId)) ?? notFound())} />
  const [t, locale] = await Promise.all([getTranslations("lateChange"), currentLocale()])
  const { zone } = found.event
  const { record, at, byName, undoneAt, undoneByName, version } = change
  const lines = await progressOf(found.event, change)
  const ids = await loadConcernedIds(eventId, change)
  const publishedAt = version?.publishedAt
  const shown = undoneAt ? wayBack(record) : await withReturnedSeats(eventId, change)
  const leave = (await absenteesFor(actor, eventId, clock.now())).find(({ id }) => id === leaveIdOf(record))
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
            {undoneAt || record.what === "return" ? null : <UndoButton {...{ eventId, changeId }} />}
            {leave && !undoneAt ? (
              <ReturnButton
                eventId={eventId}
                id={leave.id}
                name={leave.name}
                next={`/events/${eventId}/publish?only=${record.subject.id}`}
              />
            ) : null}
            {undoneAt ? null : (
              <a
                className={buttonClass("primary")}
                href={`/api/events/${eventId}/documents/change/${changeId}`}
                target="_blank"
                rel="noreferrer"
              >
                {t("record.papers")}
              </a>
            )}
          </>
        }
      />
      <div className="grid grid-cols-1 gap-4">
        <Grounds record={record} />
        {undoneAt ? (
          <Callout tone="amber">
            {t("record.undone", { time: momentLabel(undoneAt, zone, locale), name: undoneByName ?? "" })}
          </Callout>
        ) : null}
        {publishedAt && version.lateChangeIds.length > 1 ? (
          <Callout
            title={t("result.others", { count: version.lateChangeIds.length - 1 })}
            action={<LinkButton href={`/events/${eventId}/change/${version.id}`}>{t("result.showAll")}</LinkButton>}
          />
        ) : null}
        <ChangeResult
          calls={publishedAt ? <Calls {...{ actor, eventId, ids }} since={at} /> : null}
          cards={publishedAt ? groupCardChanges(shown.seats) : []}
          covers={await loadCoversOfChange(eventId, changeId)}
          zone={zone}
        />
        {lines.length > 0 ? (
          <ChangeProgress eventId={eventId} changeId={changeId} lines={lines} small={isSmallMeeting(found.event)} />
        ) : null}
        <details open={Boolean(undoneAt) || !publishedAt}>
          <summary className="mb-2 min-h-7 cursor-pointer text-blue">{t("result.details")}</summary>
          <div className="grid grid-cols-1 gap-4">
            {undoneAt ? (
              <>
                <RecordAreas record={shown} zone={zone} />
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
        </details>
      </div>
    </>
  )
}
