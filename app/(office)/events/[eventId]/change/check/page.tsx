import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { Callout, EmptyState } from "@/components/ui/panel"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { listed } from "@/lib/kernel/listed"
import { momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { changeToCheck } from "@/lib/workflows/late-change/queries/to-check"
import { PROBLEMS } from "@/lib/workflows/late-change/rules/problems"
import { headingOf, wayBack } from "@/lib/workflows/late-change/rules/record"
import { listChanges } from "@/lib/workflows/review/queries/changes"
import { ChangesPanel } from "../../publish/_components/changes-panel"
import { returnAction } from "../../publish/actions"
import { CheckButtons } from "../_components/check-buttons"
import { Grounds } from "../_components/grounds"
import { RecordAreas } from "../_components/record-areas"
import { checkAfterAction, confirmUrgentAction } from "../actions"

type Props = { params: Promise<{ eventId: string }> }

export async function generateMetadata() {
  return { title: (await getTranslations("lateChange"))("check.title") }
}

/** One late change for whoever checks it, made for a phone: what changes, who is told, and one press. */
export default async function CheckChangePage({ params }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  if (!(await eventFor(actor, eventId))) notFound()
  const [t, locale, found] = await Promise.all([
    getTranslations("lateChange"),
    currentLocale(),
    changeToCheck(actor, eventId),
  ])
  if (!found)
    return (
      <>
        <PageHead title={t("check.title")} />
        <EmptyState
          title={t("check.closed")}
          action={<LinkButton href={`/events/${eventId}/publish`}>{t("check.more")}</LinkButton>}
        />
      </>
    )
  const { event, changes, versionId, number, told, besides, ahead } = found
  const others = (await listChanges(event, clock.now(), locale, versionId))?.filter(({ changeId }) => !changeId) ?? []
  const seated = new Set(changes.flatMap(({ record }) => record.seats.map(({ meetingId }) => meetingId))).size
  const problems = changes
    .flatMap(({ record, undone }) => (undone ? [] : record.answers))
    .flatMap(({ by, lines }) => (by === PROBLEMS ? lines : [])).length
  return (
    <div className="mx-auto max-w-2xl">
      <PageHead
        title={`${t("check.title")} · ${t(found.isUrgent ? "check.urgent" : "title")}`}
        lead={changes.length > 1 ? t("check.several", { count: changes.length }) : undefined}
      />
      <div className="grid gap-3">
        {ahead === null ? null : (
          <Callout tone="amber" title={t("check.after.title", { number })}>
            {ahead ? <p className="m-0">{t("check.after.reason", { reason: ahead })}</p> : null}
          </Callout>
        )}
        {changes.map(({ id, record, byName, at, undone }) => (
          <article key={id} className="grid gap-3">
            <div className="rounded-lg border border-line bg-white px-4 py-3">
              <h2 className="m-0 font-bold font-serif text-[24px]">
                {t(undone ? "check.undoTitle" : "record.title", {
                  name: record.subject.name,
                  what: t(`whats.${headingOf(record)}`, { assembly: assemblyOf(event) }),
                })}
              </h2>
              <p className="m-0 text-ink-2">
                {t("check.by", { name: byName, time: momentLabel(at, event.zone, locale) })}
              </p>
              {undone ? <p className="m-0 text-amber">▲ {t("check.undoLead")}</p> : <Grounds record={record} />}
            </div>
            <RecordAreas record={undone ? wayBack(record) : record} zone={event.zone} />
          </article>
        ))}
        {others.length > 0 ? <ChangesPanel eventId={eventId} changes={others} /> : null}
        {besides.count === 0 ? null : (
          <Callout
            tone="amber"
            title={t("check.besides", { count: besides.count })}
            action={<LinkButton href={`/events/${eventId}/publish`}>{t("check.more")}</LinkButton>}
          >
            {listed(besides.names, locale)}
          </Callout>
        )}
        <Callout
          tone="blue"
          title={
            told === 0 ? t("check.toldNone") : t(ahead === null ? "check.told" : "check.after.told", { count: told })
          }
        />
        <Callout tone={problems > 0 ? "amber" : "pine"} title={t("check.looked")}>
          {seated === 0 ? null : <p className="m-0">✓ {t("check.lookedSeats", { count: seated })}</p>}
          <p className="m-0">
            {problems > 0 ? `▲ ${t("check.problems", { count: problems })}` : `✓ ${t("check.lookedBlockers")}`}
          </p>
        </Callout>
      </div>
      <CheckButtons
        {...{ versionId, number, after: ahead !== null }}
        confirm={confirmUrgentAction}
        giveBack={returnAction}
        checkAfter={checkAfterAction}
      />
    </div>
  )
}
