import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { Tabs } from "@/components/ui/tabs"
import { mayWriteMinutes } from "@/lib/follow-up/minutes/policy"
import { bulletinsFor } from "@/lib/follow-up/minutes/queries/bulletins"
import { nearestDay } from "@/lib/follow-up/minutes/rules/bulletin"
import { dayOf } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { DelegationRow } from "./delegation-row"

type Props = {
  params: Promise<{ eventId: string }>
  searchParams: Promise<Record<string, string | string[] | undefined>>
}

export const generateMetadata = async (): Promise<Metadata> => ({
  title: (await getTranslations("minutes"))("bulletins.title"),
})

export default async function BulletinsPage({ params, searchParams }: Props) {
  const [actor, { eventId }, asked, t] = await Promise.all([
    requireActor(),
    params,
    searchParams,
    getTranslations("minutes"),
  ])
  const pageData = (await bulletinsFor(actor, eventId)) ?? notFound()
  const { days, delegations, event, membership } = pageData
  const day = days.find((other) => other === asked.day) ?? nearestDay(days, dayOf(clock.now(), event.zone))
  const bulletins = pageData.bulletins.filter((bulletin) => bulletin.day === day)
  const shared = { pageData, day, mayWrite: mayWriteMinutes(actor, membership) }
  const confirmed = bulletins.filter(({ state }) => state === "confirmed").length
  const former = bulletins.filter(({ groupId }) => delegations.every(({ id }) => id !== groupId))
  const count = delegations.length + former.length
  return (
    <>
      <PageHead title={t("bulletins.title")} lead={t("bulletins.lead")} />
      <Tabs
        label={t("bulletins.day")}
        tabs={days.map((other) => ({ href: `?day=${other}`, label: other, here: other === day }))}
      />
      {count === 0 ? (
        <EmptyState title={t("bulletins.noDelegations")}>{t("bulletins.noDelegationsLead")}</EmptyState>
      ) : (
        <Panel title={day} aside={t("bulletins.sum", { confirmed, count })}>
          <ul className="m-0 list-none divide-y divide-line-2 p-0">
            {delegations.map((delegation) => (
              <DelegationRow
                key={delegation.id + day}
                {...shared}
                delegation={delegation}
                bulletin={bulletins.find(({ groupId }) => groupId === delegation.id)}
              />
            ))}
            {former.map((bulletin) => (
              <DelegationRow key={bulletin.id} {...shared} bulletin={bulletin} />
            ))}
          </ul>
        </Panel>
      )}
    </>
  )
}
