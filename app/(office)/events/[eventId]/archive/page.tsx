import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { FileLink } from "@/components/ui/file-link"
import { KeepFresh } from "@/components/ui/keep-fresh"
import { PageHead } from "@/components/ui/page-head"
import { Callout, Panel } from "@/components/ui/panel"
import type { Locale } from "@/lib/kernel/locale"
import { dayOf, momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { type ArchivePageData, archivePageData } from "@/lib/workflows/archive/queries/page-data"
import { archiveEventAction } from "../settings/actions"
import { cancelGatheringAction, gatherArchiveAction, withdrawArchiveAction } from "./actions"
import { CataloguePanel, MissingPanel, PendingPanel } from "./panels"

export async function generateMetadata() {
  return { title: (await getTranslations("archive"))("title") }
}

async function Progress({ event, progress: { done, total } }: ArchivePageData) {
  const t = await getTranslations("archive")
  return (
    <Panel padded>
      <KeepFresh seconds={1} />
      <p role="status" className="mt-0 mb-2">
        {total === 0 ? t("starting") : t("progress", { number: done + 1, total })}
      </p>
      <progress aria-label={t("gather")} className="mb-3 block w-full accent-seal" value={done} max={total || 1} />
      <ActionButton label={t("cancel")} action={cancelGatheringAction} input={{ eventId: event.id }} />
    </Panel>
  )
}

/** What state the archive is in, and what is to be done next. */
async function Standing({ pageData, locale }: { pageData: ArchivePageData; locale: Locale }) {
  const t = await getTranslations("archive")
  const { event, made, items, run, isBehind, isClosed } = pageData
  if (run === "stopped") return <Callout tone="seal" title={t("stopped")} />
  if (!made) return null
  const close =
    event.kind === "event" && event.endsOn <= dayOf(clock.now(), event.zone) && !isClosed && !isBehind ? (
      <ActionButton label={t("close")} action={archiveEventAction} input={{ eventId: event.id, archived: true }} />
    ) : null
  return (
    <Callout tone={isBehind ? "amber" : "pine"} title={t("filed", { count: items.length })} action={close}>
      <p className="m-0">{t("madeBy", { name: made.byName, time: momentLabel(made.at, event.zone, locale) })}</p>
      {isBehind ? <p className="m-0">{t("outdated")}</p> : null}
      {close ? <p className="m-0">{t("closeHint")}</p> : null}
      {made.sealed ? <p className="m-0">{t("sealed")}</p> : null}
    </Callout>
  )
}

export default async function ArchivePage({ params }: { params: Promise<{ eventId: string }> }) {
  const { eventId } = await params
  const locale = await currentLocale()
  const pageData = await archivePageData(await requireActor(), eventId, { now: clock.now(), locale })
  if (!pageData) notFound()
  const t = await getTranslations("archive")
  const { made, run, rules } = pageData
  if (run === "running")
    return (
      <>
        <PageHead title={t("title")} lead={t("lead")} />
        <Progress {...pageData} />
      </>
    )
  const actions = (
    <>
      {made ? <FileLink href={`/api/events/${eventId}/documents/archive`}>{t("download")}</FileLink> : null}
      <ActionButton
        tone={made ? "plain" : "primary"}
        label={t(made ? "gatherAgain" : "gather")}
        action={gatherArchiveAction}
        input={{ eventId }}
      />
    </>
  )
  return (
    <>
      <PageHead title={t("title")} lead={t("lead")} actions={actions} />
      <div className="grid gap-4">
        <Standing pageData={pageData} locale={locale} />
        <MissingPanel {...pageData} />
        <PendingPanel {...pageData} />
        {made ? <CataloguePanel pageData={pageData} locale={locale} /> : null}
        <p className="m-0 text-ink-2 text-sm">{t("spared")}</p>
        <div className="flex flex-wrap items-center gap-2">
          <LinkButton href="/year/archives">{t("all")}</LinkButton>
          {made && !made.sealed ? (
            <FormDialog
              tone="danger"
              label={t("withdraw")}
              lead={t("withdrawLead")}
              submit={t("withdraw")}
              action={withdrawArchiveAction}
              fixed={{ eventId }}
            />
          ) : null}
          {rules.fonds === "" ? <span className="text-ink-2 text-sm">{t("noFonds")}</span> : null}
        </div>
      </div>
    </>
  )
}
