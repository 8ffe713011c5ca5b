import { getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { Callout } from "@/components/ui/panel"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { listed } from "@/lib/kernel/listed"
import { momentLabel } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import type { ToCheck } from "@/lib/workflows/late-change/queries/to-check"
import { PROBLEMS } from "@/lib/workflows/late-change/rules/problems"
import { headingOf, wayBack } from "@/lib/workflows/late-change/rules/record"
import { listChanges } from "@/lib/workflows/review/queries/changes"
import { Grounds } from "../../change/_components/grounds"
import { RecordAreas } from "../../change/_components/record-areas"
import { checkAfterAction, confirmUrgentAction } from "../../change/actions"
import { returnAction } from "../actions"
import { ChangesPanel } from "./changes-panel"
import { CheckButtons } from "./check-buttons"

/** An urgent version for whoever checks it, made for a phone: what changes, who is told, and one press. */
export async function CheckStep({ found }: { found: ToCheck }): Promise<ReactElement> {
  const [t, locale] = await Promise.all([getTranslations("lateChange"), currentLocale()])
  const { event, changes, versionId, number, told, besides, ahead } = found
  const others =
    (await listChanges(event, clock.now(), locale, versionId))?.filter(({ changeIds }) => changeIds.length === 0) ?? []
  const seated = new Set(changes.flatMap(({ record }) => record.seats.map(({ meetingId }) => meetingId))).size
  const problems = changes
    .flatMap(({ record, undone }) => (undone ? [] : record.answers))
    .flatMap(({ by, lines }) => (by === PROBLEMS ? lines : [])).length
  return (
    <div className="mx-auto max-w-2xl">
      <PageHead
        title={`${t("check.title")} · ${t(found.isUrgent ? "check.urgent" : "title")}`}
        actions={<LinkButton href={`/events/${event.id}/publish?all=1`}>{t("check.more")}</LinkButton>}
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
        {others.length > 0 ? <ChangesPanel eventId={event.id} changes={others} /> : null}
        {besides.count === 0 ? null : (
          <Callout tone="amber" title={t("check.besides", { count: besides.count })}>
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
