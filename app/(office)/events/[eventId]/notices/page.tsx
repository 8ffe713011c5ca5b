import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { FailedMails } from "@/components/core/notices/failed-mails"
import { ReachLine } from "@/components/core/notices/reach-line"
import { ReceiptBars } from "@/components/core/notices/receipt-bars"
import { ReceiptList } from "@/components/core/notices/receipt-list"
import { RemindButton } from "@/components/core/notices/remind-button"
import { RequestList } from "@/components/core/notices/request-list"
import { SentList } from "@/components/core/notices/sent-list"
import { LinkButton } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { Tabs } from "@/components/ui/tabs"
import { mayIssueLinks } from "@/lib/core/accounts/policy"
import { mayRunEvent, maySeePersonalData } from "@/lib/core/events/policy"
import { type EventAccess, eventFor } from "@/lib/core/events/queries/access"
import { closedOf } from "@/lib/core/events/queries/closed"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { replyCountsFor } from "@/lib/core/guest-list/queries/table"
import { replyTotalsText } from "@/lib/core/guest-list/rules/totals"
import { leaveMarks } from "@/lib/core/leave/queries/marks"
import { noticeBoard } from "@/lib/core/notices/queries/notices"
import { loadReceiptSummary, receiptPageData } from "@/lib/core/notices/queries/page-data"
import { recipientNames } from "@/lib/core/notices/rules/names"
import { tallyReach } from "@/lib/core/notices/rules/reach"
import { sumOf, tallyByGroup } from "@/lib/core/notices/rules/tally"
import { type ReceiptView, receiptQuery, receiptView } from "@/lib/core/notices/schema/receipt-view"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { askedIn } from "@/lib/core/presence/queries/asked"
import type { UserActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { isInChina } from "@/lib/kernel/office-profile"
import { fieldOfInstant } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { requestsForDesk } from "@/lib/workflows/late-change/queries/requests"
import { loadReminderPreview } from "@/lib/workflows/placeholders/queries/reminder"
import { StepButtons } from "../../../history/step-buttons"
import { EventUntold } from "../../../today/untold/event-untold"
import { revealPhoneAction } from "../people/actions"
import { decideAction, enterAnswerAction, remindAction, retryMailAction } from "./actions"
import { DeadlineButton } from "./deadline-button"
import { listed, requestsIn } from "./listed"
import { NoticeMenu } from "./notice-tabs"
import { PeriodsPanel } from "./periods-panel"
import { UndoSending } from "./undo-sending"

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<Record<string, string | string[]>> }

export async function generateMetadata() {
  return { title: (await getTranslations("notices"))("title") }
}

/** The requests that wait for a decision, each with where it is approved. */
async function requestsFor(
  actor: UserActor,
  { event, membership }: NonNullable<Awaited<ReturnType<typeof eventFor>>>,
  asked: Parameters<typeof requestsIn>[0],
  words: Parameters<typeof requestsIn>[4],
): Promise<ReturnType<typeof requestsIn>> {
  const ownId = event.settings.leaveNeedsSecondPerson ? actor.id : null
  const desks = mayRunEvent(actor, membership)
    ? await requestsForDesk(event.id, [...(await closedOf(event.id)).closedIds], clock.now())
    : new Map<string, string>()
  return requestsIn(asked, ownId, await leaveMarks(event), desks, words)
}

async function ChainButton({ href }: { href: string }) {
  return (
    <LinkButton size="sm" href={href}>
      {(await getTranslations("unitReceipts"))("chain.title")}
    </LinkButton>
  )
}

type Loaded<Load extends (...input: never[]) => unknown> = NonNullable<Awaited<ReturnType<Load>>>
type ReceiptsProps = {
  actor: UserActor
  access: EventAccess
  board: Loaded<typeof noticeBoard>
  asked: Loaded<typeof askedIn>
  pageData: Loaded<typeof receiptPageData>
  view: ReceiptView
}

async function Receipts({ actor, access, board, asked, pageData, view }: ReceiptsProps): Promise<ReactNode> {
  const eventId = access.event.id
  const { noticeId, receipts, answering, page } = pageData
  const t = await getTranslations("notices")
  const { zone } = board.event
  const selected = board.notices.find((notice) => notice.id === noticeId)
  // The replies to such an event are counted once, over its whole list, in the head of the page.
  const isCountedAbove = !noticeId && hasGuestList(access.event)
  const groupNames = new Map(receipts.map((row) => [row.groupId, row.groupName]))
  const groups = [...groupNames].map(([id, name]) => ({ id, name }))
  const words = { t, zone, locale: (await getLocale()) as Locale }
  const isSmall = isSmallMeeting(access.event)
  const nameOf = recipientNames(receipts)
  const list = { ...page, rows: page.rows.map((row) => listed({ ...row, name: nameOf(row) }, asked, words, isSmall)) }
  const phones = maySeePersonalData(actor, access.membership)
  const asking = selected ?? board.notices.find(({ wantsAnswer }) => wantsAnswer)
  const noticeTitle = selected?.kind !== "EXPLICIT" && !isSmall ? null : (asking?.title ?? null)
  const preview = await loadReminderPreview(access.event, clock.now(), words.locale, {
    noticeId,
    title: noticeTitle,
    receipts,
  })
  const deadline = noticeId
    ? selected?.answerBy
    : board.notices.find(({ kind, answerBy }) => kind === "PUBLISHED" && answerBy)?.answerBy
  const base = `/events/${eventId}/notices`
  const ofNotice = noticeId ? `?notice=${noticeId}` : ""
  const linksPath = `/api/events/${eventId}/documents/links?notice=${noticeId ?? ""}`
  const links = mayIssueLinks(actor, access.membership) && (await loadLinkAddress()) ? linksPath : null
  return (
    <>
      <Panel
        title={t("receipts")}
        aside={selected?.title ?? t("ofPlan")}
        actions={
          receipts.length > 0 ? (
            <>
              {board.maySend && preview.owing.length > 0 ? (
                <RemindButton eventId={eventId} noticeId={noticeId} preview={preview} maySend remind={remindAction} />
              ) : null}
              {board.maySend && asking?.wantsAnswer ? (
                <DeadlineButton
                  {...{ eventId, noticeId, zone }}
                  current={deadline ? fieldOfInstant(deadline, zone) : ""}
                  count={preview.owing.length}
                />
              ) : null}
              {board.maySend && isInChina() ? <ChainButton href={`${base}/chain${ofNotice}`} /> : null}
            </>
          ) : null
        }
      >
        {receipts.length === 0 ? (
          <EmptyState title={t("none")}>{t("noneBody")}</EmptyState>
        ) : (
          <>
            <ReachLine reached={tallyReach(answering)} links={links} />
            {isCountedAbove ? null : (
              <ReceiptBars
                tallies={tallyByGroup(answering)}
                names={groupNames}
                addressOf={(id) =>
                  `${base}${receiptQuery({ ...view, list: "all", group: id ?? "-", search: "", page: 1 })}#people`
                }
              />
            )}
          </>
        )}
      </Panel>
      {receipts.length > 0 ? (
        <div id="people">
          <Panel title={t("list.title")}>
            <ReceiptList
              view={view}
              list={list}
              groups={groups}
              isCountedAbove={isCountedAbove}
              eventId={eventId}
              reveal={phones ? revealPhoneAction : null}
              mayEnter={board.maySend}
              enter={enterAnswerAction}
            />
          </Panel>
        </div>
      ) : null}
      {board.notices.length > 0 ? (
        <SentList eventId={eventId} zone={zone} notices={board.notices} toStaff={board.toStaff} />
      ) : null}
    </>
  )
}

export default async function NoticesPage({ params, searchParams }: Props) {
  const [actor, { eventId }, query] = await Promise.all([requireActor(), params, searchParams])
  const view = receiptView.parse(query)
  const [access, board, asked] = await Promise.all([
    eventFor(actor, eventId),
    noticeBoard(actor, eventId),
    askedIn(actor, eventId),
  ])
  if (!access || !board || !asked) notFound()
  const [t, byHand] = await Promise.all([getTranslations("notices"), getTranslations("byHand")])
  const now = clock.now()
  // An address that chooses among receipts shows them, whatever waits.
  const asksForReceipts = query.tab === "receipts" || Object.keys(view).some((key) => key in query)
  const words = { t, zone: board.event.zone, locale: (await getLocale()) as Locale }
  const [{ matters, people }, requests] = await Promise.all([
    asksForReceipts ? { matters: [], people: 0 } : untoldFor(actor, now, eventId),
    requestsFor(actor, access, asked, words),
  ])
  const pageData = people > 0 ? null : ((await receiptPageData(actor, eventId, view)) ?? notFound())
  const { noticeId, hasReceipts } = pageData
    ? { noticeId: pageData.noticeId, hasReceipts: pageData.receipts.length > 0 }
    : await loadReceiptSummary(eventId)
  const replies = pageData && !noticeId ? await replyCountsFor(actor, eventId) : null
  const replyTotals = replies && replyTotalsText(replies, await getTranslations("guestList"))
  const tab = people > 0 || (board.maySend && query.tab === "untold") ? "untold" : "receipts"
  const base = `/events/${eventId}/notices`
  const ofNotice = noticeId ? `?notice=${noticeId}` : ""
  const tabs = [
    { href: `${base}?tab=untold`, label: byHand("title"), here: tab === "untold" },
    { href: `${base}?tab=receipts`, label: t("tabs.receipts"), here: tab === "receipts" },
    ...(board.maySend && !isSmallMeeting(access.event) ? (["invitation", "reminders"] as const) : []).map((page) => ({
      href: `${base}/${page}`,
      label: t(`tabs.${page}`),
      here: false,
    })),
  ]
  return (
    <>
      <PageHead
        title={t("title")}
        lead={
          pageData === null
            ? byHand("left", { count: people, lapsed: 0 })
            : hasReceipts
              ? (replyTotals ?? t("lead", sumOf(tallyByGroup(pageData.answering))))
              : board.notices.length > 0
                ? t("leadSent", { count: board.notices.length })
                : t("leadNone")
        }
        actions={
          <>
            <NoticeMenu access={access} here="receipts">
              {maySeePersonalData(actor, access.membership) && hasReceipts ? (
                <a href={`${base}/phone-list${ofNotice}`} download>
                  {t("export")}
                </a>
              ) : null}
              {board.maySend ? <Link href="/today/untold">{byHand("record")}</Link> : null}
              <StepButtons area="leave" eventId={eventId} />
            </NoticeMenu>
            {board.maySend ? (
              <LinkButton
                tone={tab === "untold" && people > 0 ? "plain" : "primary"}
                href={`/events/${eventId}/notices/new`}
              >
                {t("write")}
              </LinkButton>
            ) : null}
          </>
        }
      />
      {board.maySend || people > 0 ? <Tabs label={t("receipts")} tabs={tabs} /> : null}
      <div className="flex flex-col gap-4">
        <UndoSending eventId={eventId} />
        {requests.length > 0 ? (
          <Panel title={t("requests")} aside={requests.length}>
            <RequestList eventId={eventId} requests={requests} mayDecide={board.mayDecide} decide={decideAction} />
          </Panel>
        ) : null}
        {tab === "untold" && people === 0 ? <EmptyState title={byHand("none")} /> : null}
        {!asksForReceipts && (board.maySend || people > 0) ? (
          <EventUntold actor={actor} eventId={eventId} matters={matters} now={now} />
        ) : null}
        {tab === "receipts" && pageData ? (
          <Receipts actor={actor} access={access} board={board} asked={asked} pageData={pageData} view={view} />
        ) : null}
        <PeriodsPanel actor={actor} access={access} />
        {board.failed.length > 0 && <FailedMails eventId={eventId} failed={board.failed} retry={retryMailAction} />}
      </div>
    </>
  )
}
