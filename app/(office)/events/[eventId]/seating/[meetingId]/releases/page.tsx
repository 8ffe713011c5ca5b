import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import { PrintChartLink } from "@/components/seating/seat-map/print-chart-link"
import { DifferencePanel } from "@/components/seating/seat-release/difference-panel"
import { NextStep } from "@/components/seating/seat-release/next-step"
import { ReadingPanel } from "@/components/seating/seat-release/reading-panel"
import { ReleaseHistory } from "@/components/seating/seat-release/release-history"
import { ReleaseSteps } from "@/components/seating/seat-release/release-steps"
import { StalePanel } from "@/components/session/documents/stale-panel"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { Callout, EmptyState, Panel } from "@/components/ui/panel"
import { mayTakeFiles } from "@/lib/core/events/policy"
import { checkerChoices } from "@/lib/core/events/queries/checkers"
import type { Locale } from "@/lib/kernel/locale"
import { requireActor } from "@/lib/platform/auth"
import { seatingPlanFor } from "@/lib/seating/queries/plan"
import { READING_ORDERS, type ReadingOrder } from "@/lib/seating/rules/release/read-aloud"
import { printPageData } from "@/lib/session/documents/queries/page-data"
import { releasePageData } from "@/lib/session/documents/queries/release-page-data"
import { type SeatState, seatState } from "@/lib/session/documents/schema/states"
import {
  approveReleaseAction,
  checkReleaseAction,
  returnReleaseAction,
  submitReleaseAction,
  withdrawReleaseAction,
} from "./actions"

type Props = {
  params: Promise<{ eventId: string; meetingId: string }>
  searchParams: Promise<Record<string, string | string[] | undefined>>
}

export async function generateMetadata() {
  return { title: (await getTranslations("releases"))("title") }
}

export default async function ReleasesPage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const { eventId, meetingId } = await params
  const asked = await searchParams
  const stateOf = (value: unknown): SeatState | null => seatState.safeParse(value).data ?? null
  const order: ReadingOrder = READING_ORDERS.find((candidate) => candidate === asked.order) ?? "fromLeft"
  const pageData = await releasePageData(actor, eventId, meetingId, {
    from: stateOf(asked.from),
    to: stateOf(asked.to),
    order,
  })
  const t = await getTranslations("releases")
  const planPath = `/events/${eventId}/seating/${meetingId}`
  if (!pageData) {
    if (!(await seatingPlanFor(actor, eventId, meetingId))) notFound()
    return (
      <>
        <PageHead title={t("title")} lead={t("lead")} />
        <Panel>
          <EmptyState
            title={t("noPlan.title")}
            action={
              <LinkButton tone="primary" href={planPath}>
                {t("noPlan.action")}
              </LinkButton>
            }
          >
            {t("noPlan.text")}
          </EmptyState>
        </Panel>
      </>
    )
  }
  const { open, approved } = pageData
  // What is out of date is held against what was approved: what is still on its way is not printed for real.
  const locale = (await getLocale()) as Locale
  const printed = approved && (await printPageData(actor, eventId, { release: approved.number }, meetingId, locale))
  const compared = asked.from !== undefined && asked.to !== undefined
  return (
    <>
      <PageHead
        serif
        title={`${pageData.title} · ${t("title")}`}
        lead={t(pageData.publishes ? "leadPublishes" : "lead")}
        actions={<PrintChartLink actor={actor} eventId={eventId} meetingId={meetingId} />}
      />
      <div className="flex flex-col gap-4">
        <Panel padded>
          <ReleaseSteps pageData={pageData} />
          <div className="mt-4 flex flex-wrap items-center gap-3 border-line-2 border-t pt-3">
            <NextStep
              eventId={eventId}
              meetingId={meetingId}
              plan={pageData.plan}
              open={
                open && {
                  id: open.id,
                  number: open.number,
                  status: open.status === "CHECKED" ? "CHECKED" : "SUBMITTED",
                }
              }
              approved={approved && { number: approved.number }}
              later={pageData.later}
              maySubmit={pageData.maySubmit}
              checkers={pageData.maySubmit ? await checkerChoices(actor, eventId) : []}
              mayDecide={pageData.mayDecide}
              own={pageData.own}
              publishes={pageData.publishes}
              actions={{
                submit: submitReleaseAction,
                check: checkReleaseAction,
                approve: approveReleaseAction,
                giveBack: returnReleaseAction,
                withdraw: withdrawReleaseAction,
              }}
            />
          </div>
        </Panel>
        {open && pageData.later > 0 ? <Callout tone="amber" title={t("later", { people: pageData.later })} /> : null}
        {approved && printed?.sheet ? (
          <StalePanel
            eventId={eventId}
            zone={pageData.event.zone}
            version={`release:${approved.number}`}
            sheet={printed.sheet}
          />
        ) : null}
        <DifferencePanel
          comparison={pageData.comparison}
          actions={
            compared ? (
              <LinkButton size="sm" href={`${planPath}/releases`}>
                {t("changes.back")}
              </LinkButton>
            ) : undefined
          }
        />
        <ReadingPanel pageData={pageData} order={order} here={`${planPath}/releases`} mayPrint={mayTakeFiles(actor)} />
        <ReleaseHistory pageData={pageData} />
      </div>
    </>
  )
}
