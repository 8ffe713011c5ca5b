import { notFound } from "next/navigation"
import { useTranslations } from "next-intl"
import { getTranslations } from "next-intl/server"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { KeepFresh } from "@/components/ui/keep-fresh"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { Callout, EmptyState, Panel } from "@/components/ui/panel"
import { failureWords } from "@/lib/core/channels/rules"
import { directoryView } from "@/lib/core/directory/schema/inputs"
import { idInput } from "@/lib/core/events/schema"
import { DELIVERY_STATES, deliveriesFor } from "@/lib/core/notices/queries/deliveries"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { dayAndTime } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { sentMailFor } from "@/lib/workflows/mailings/queries/sent-mail"
import { steerRoundAction } from "../actions"
import type { NoticePageProps } from "../notice-tabs"
import { NoticeTabPage, titleOfTab } from "../notice-tabs"
import { UndoSending } from "../undo-sending"
import { SentMailDialog } from "./sent-mail-dialog"
export const generateMetadata = titleOfTab("deliveries")

function SteerButtons({ eventId, shown }: { eventId: string; shown: { round: string; paused: boolean } }) {
  const t = useTranslations("channels")
  const steers = [shown.paused ? "resume" : "pause", "urgent", "stop"] as const
  return steers.map((how) =>
    how === "urgent" || how === "stop" ? (
      <FormDialog
        key={how}
        size="sm"
        label={t(`steer.${how}`)}
        lead={t(`steerLead.${how}`)}
        submit={t(`steer.${how}`)}
        action={steerRoundAction}
        fixed={{ eventId, round: shown.round, how }}
      />
    ) : (
      <ActionButton
        key="pause"
        size="sm"
        label={t(`steer.${how}`)}
        action={steerRoundAction}
        input={{ eventId, round: shown.round, how }}
      />
    ),
  )
}

const mailLink = (href: string, name: string) => (
  <Link href={href} scroll={false}>
    {name}
  </Link>
)

export default async function DeliveriesPage({ params, searchParams }: NoticePageProps) {
  const [{ eventId }, asked, t, locale] = await Promise.all([
    params,
    searchParams,
    getTranslations("channels"),
    currentLocale(),
  ])
  const { page } = directoryView.parse({ page: asked.page })
  const actor = await requireActor()
  const search = String(asked.search ?? "")
  const pageData =
    (await deliveriesFor(actor, eventId, { round: String(asked.round ?? ""), search, page })) ?? notFound()
  const { shown, counts, paging } = pageData
  const mailId = idInput.safeParse(asked.mail).data
  const mail = mailId && (await sentMailFor(actor, eventId, mailId))
  const listAddress = `?${new URLSearchParams({ round: shown?.round ?? "", search, page: String(paging.page) })}`
  const when = (at: Date): string => dayAndTime(at, pageData.event.zone, locale)
  const waiting = counts.reduce((sum, { state, count }) => sum + (state === "waiting" ? count : 0), 0)
  return (
    <NoticeTabPage access={pageData} here="deliveries" lead={t("deliveriesLead")}>
      <UndoSending eventId={eventId} />
      {pageData.down.map(({ kind, downSince, cause }) => (
        <Callout key={kind} tone="amber" title={`${t(`kinds.${kind}`)} · ${t("down", { time: when(downSince) })}`}>
          {cause === "other" ? null : <p className="m-0">{t(`reasons.${cause}`)}</p>}
          <p className="m-0">{t("downBody")}</p>
        </Callout>
      ))}
      {shown ? (
        <div className="grid grid-cols-1 items-start gap-4 lg:grid-cols-[minmax(0,1fr)_320px]">
          <div className="flex flex-col gap-4">
            <Panel title={shown.title} actions={waiting > 0 && <SteerButtons eventId={eventId} shown={shown} />}>
              <label className="block px-4 py-2">
                {[
                  t("progress", { done: shown.count - waiting, count: shown.count }),
                  pageData.joined > 0 && t("joined", { count: pageData.joined }),
                  waiting > 0 && shown.paused && t("paused"),
                  shown.nextAt && shown.nextAt > clock.now() && t("goesOn", { time: when(shown.nextAt) }),
                  shown.urgentBy && shown.urgentBy !== THE_PROGRAM.name && t("urgentBy", { name: shown.urgentBy }),
                ]
                  .filter(Boolean)
                  .join(" · ")}
                <progress
                  className="block h-2 w-full appearance-none [&::-webkit-progress-bar]:bg-paper-2 [&::-webkit-progress-value]:bg-pine"
                  max={shown.count}
                  value={shown.count - waiting}
                />
              </label>
              <List
                fixed
                label={t("channel")}
                columns={[t("channel"), ...DELIVERY_STATES.map((state) => t(`states.${state}`))]}
                rows={[...groupedBy(counts, ({ channel }) => channel)].map(([channel, own]) => ({
                  key: channel,
                  cells: [
                    t(`kinds.${channel}`),
                    ...DELIVERY_STATES.map((state) => own.find((tally) => tally.state === state)?.count ?? 0),
                  ],
                }))}
              />
            </Panel>
            <Panel title={t("messages")} aside={t("messagesAside")}>
              <List
                paged={{ found: paging.total, page: paging.page, pages: paging.pages, queryName: "search" }}
                hint={t("person")}
                label={t("messages")}
                columns={[t("person"), t("channel"), t("state"), t("reason")]}
                rows={pageData.messages.map(({ id, name, channel, state, lastError, isWorded }) => ({
                  key: id,
                  cells: [
                    channel === "mail" && isWorded ? mailLink(`${listAddress}&mail=${id}`, name) : name,
                    t(`kinds.${channel}`),
                    <Badge
                      key="state"
                      mark
                      tone={
                        state === "failed" ? "seal" : state === "read" || state === "delivered" ? "pine" : "neutral"
                      }
                    >
                      {t(`states.${state}`)}
                    </Badge>,
                    failureWords(lastError ?? "", t),
                  ],
                }))}
              />
            </Panel>
          </div>
          <Panel title={t("rounds")}>
            {pageData.rounds.map((round) => (
              <Link
                key={round.round}
                href={`?${new URLSearchParams({ round: round.round })}`}
                aria-current={round === shown}
                className="block border-line-2 border-b px-4 py-2 text-[14px] text-ink no-underline aria-[current=true]:bg-paper-2"
              >
                {round.title}
                <span className="block text-ink-2">
                  {when(round.at)} · {round.count}{" "}
                  {round.nextAt && `· ${t(round.paused ? "paused" : "states.waiting")}`}
                </span>
              </Link>
            ))}
          </Panel>
        </div>
      ) : (
        <EmptyState title={t("noRounds")} />
      )}
      {mail ? <SentMailDialog mail={mail} back={listAddress} /> : null}
      {waiting > 0 && !shown?.paused ? <KeepFresh seconds={3} /> : null}
    </NoticeTabPage>
  )
}
