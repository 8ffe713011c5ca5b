import { subDays } from "date-fns"
import { notFound } from "next/navigation"
import { LinkButton } from "@/components/ui/button"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { mayKeepNeighbours } from "@/lib/integration/neighbours/policy"
import { calendar } from "@/lib/integration/neighbours/queries/calendar"
import { neighbourChoices } from "@/lib/integration/neighbours/queries/neighbours"
import { requestsFor } from "@/lib/integration/neighbours/queries/requests"
import { DAY } from "@/lib/kernel/day-minutes"
import { toMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { midnightOf } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { NoNeighbours } from "./no-neighbours"
import { NewRequest } from "./request-form"
import { RequestList } from "./request-list"
import { neighbourWords } from "./words"

export async function generateMetadata() {
  return { title: (await neighbourWords()).t("title") }
}

/** Requests stay on the list for so many days after their time, and busy times are listed so many days ahead. */
const DAYS = { back: 3, ahead: 14 }

export default async function NeighboursPage() {
  const actor = await requireActor()
  const neighbours = (await neighbourChoices(actor)) ?? notFound()
  const now = clock.now()
  const words = await neighbourWords()
  const { t, locale, when, moment } = words
  const from = toMinutes(midnightOf(now, words.zone))
  const [requests, busy] = await Promise.all([
    requestsFor(actor, { since: subDays(now, DAYS.back) }),
    calendar(actor, { from, to: from + DAYS.ahead * DAY }, locale),
  ])
  const mayKeep = mayKeepNeighbours(actor)
  return (
    <>
      <PageHead
        title={t("title")}
        lead={t("lead")}
        actions={
          neighbours.length > 0 ? (
            <>
              {mayKeep ? <LinkButton href="/neighbours/settings">{t("settings")}</LinkButton> : null}
              <NewRequest words={words} neighbours={neighbours} />
            </>
          ) : null
        }
      />
      {neighbours.length === 0 ? (
        <NoNeighbours t={t} mayKeep={mayKeep} />
      ) : (
        <div className="grid grid-cols-1 items-start gap-4 xl:grid-cols-2">
          <Panel title={t("request.title")}>
            <RequestList words={words} now={now} requests={requests} />
            <p className="m-0 border-line border-t px-4 py-2 text-[14px] text-ink-2">{t("joint.where")}</p>
          </Panel>
          <Panel title={t("busy.title")} aside={t("busy.days", { days: DAYS.ahead })}>
            {neighbours.map(({ name, feeds }) =>
              feeds.map(({ id, failingSince }) =>
                failingSince ? (
                  <p key={id} className="m-0 border-line border-b px-4 py-2 text-[14px] text-amber">
                    ▲ {name} · {t("feed.failing", { time: moment(failingSince) })}
                  </p>
                ) : null,
              ),
            )}
            <List
              fixed
              label={t("busy.title")}
              columns={[t("busy.when"), t("busy.who"), t("busy.source")]}
              empty={t("busy.none")}
              rows={busy.map((entry) => ({
                key: entry.id,
                cells: [
                  when(entry),
                  listed(
                    entry.people.map(({ name }) => name),
                    locale,
                  ),
                  entry.title,
                ],
              }))}
            />
          </Panel>
        </div>
      )}
    </>
  )
}
