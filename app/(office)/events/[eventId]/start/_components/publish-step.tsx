import { getTranslations } from "next-intl/server"
import { OpenProposal } from "@/components/session/itinerary/open-proposal"
import { PublishButtons } from "@/components/session/itinerary/publish-buttons"
import { LinkButton } from "@/components/ui/button"
import { KeepFresh } from "@/components/ui/keep-fresh"
import { Callout } from "@/components/ui/panel"
import type { PublishPageData } from "@/lib/workflows/publishing/queries/page-data"
import { countLeftOut } from "@/lib/workflows/review/queries/changes"
import type { Guide } from "@/lib/workflows/start/queries/guide"
import { checkAction, proposeAction, publishAction, returnAction, withdrawAction } from "../../publish/actions"
import { Step } from "./step"

type Props = { guide: Guide; pageData: PublishPageData; actorId: string }

/** Sending the first version for checking, and publishing it. Later versions are made on the publishing page. */
export async function PublishStep({ guide, pageData, actorId }: Props) {
  const t = await getTranslations("start.publish")
  const { event, open, published, history, readiness } = pageData
  const base = `/events/${event.id}`
  if (published)
    return (
      <Step id="publish" title={t("title")} state="done" summary={t("done", { number: published.number ?? 0 })}>
        <div className="flex flex-wrap gap-2">
          <LinkButton tone="primary" href={`${base}/print`}>
            {t("toPrint")}
          </LinkButton>
          <LinkButton href={`${base}/notices?tab=receipts`}>{t("toReceipts")}</LinkButton>
          <LinkButton href={base}>{t("toOverview")}</LinkButton>
        </div>
      </Step>
    )
  const { choices } = guide.checkers
  const unsettled = guide.meetings.length === 0 || readiness.blockers.length > 0 || choices.length === 0
  if (!open && unsettled) return <Step id="publish" title={t("title")} state="later" summary={t("later")} />
  const returned = !open && history[0]?.status === "RETURNED" ? history[0] : null
  const summary = open
    ? t(open.status === "CHECKED" ? "checked" : "waiting")
    : t("ready", { count: readiness.warnings.length })
  return (
    <Step id="publish" title={t("title")} state="needed" summary={summary}>
      {open ? (
        <OpenProposal
          version={open}
          zone={event.zone}
          own={actorId === open.authorId}
          later={await countLeftOut(event, open)}
        />
      ) : null}
      {open?.status === "PROPOSED" ? <KeepFresh seconds={15} /> : null}
      {returned ? (
        <Callout tone="amber" title={t("returned", { checker: returned.checkerName ?? "" })}>
          {returned.returnReason}
        </Callout>
      ) : null}
      <div className="flex flex-wrap gap-2">
        <PublishButtons
          eventId={event.id}
          zone={event.zone}
          open={open && { id: open.id, status: open.status === "CHECKED" ? "CHECKED" : "PROPOSED" }}
          nextNumber={1}
          affected={pageData.toTell}
          blockers={readiness.blockers.length}
          mayRun={pageData.mayRun}
          mayCheck={pageData.mayCheck}
          checkers={choices}
          actions={{
            propose: proposeAction,
            check: checkAction,
            giveBack: returnAction,
            withdraw: withdrawAction,
            publish: publishAction,
          }}
        />
        {readiness.warnings.length > 0 ? (
          <LinkButton tone="quiet" href={`${base}/publish`}>
            {t("toWarnings")}
          </LinkButton>
        ) : null}
      </div>
    </Step>
  )
}
