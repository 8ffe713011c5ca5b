import type { Metadata } from "next"
import { redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { officerHome } from "@/components/shell/pages"
import { LinkButton } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { mayCreateEvent } from "@/lib/core/events/policy"
import { archivedCount, eventsOf } from "@/lib/core/events/queries/list"
import { isOfficer } from "@/lib/kernel/actor"
import { requireActor } from "@/lib/platform/auth"
import { EventTable } from "./event-table"
import { ImportEvent } from "./import-event"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("events"))("list.title") }
}

export default async function EventsPage({ searchParams }: { searchParams: Promise<{ archived?: string }> }) {
  const actor = await requireActor()
  if (isOfficer(actor.role)) redirect(officerHome(actor))
  const showsArchived = (await searchParams).archived !== undefined
  const [current, count, archived, t] = await Promise.all([
    eventsOf(actor, false),
    archivedCount(actor),
    showsArchived ? eventsOf(actor, true) : [],
    getTranslations("events"),
  ])
  const mayCreate = mayCreateEvent(actor)
  return (
    <>
      <PageHead
        title={t("list.title")}
        lead={t("list.lead")}
        actions={
          mayCreate ? (
            <>
              <ImportEvent />
              <LinkButton href="/start">{(await getTranslations("start"))("title")}</LinkButton>
              <LinkButton href="/events/new" tone="primary">
                {t("list.new")}
              </LinkButton>
            </>
          ) : null
        }
      />
      <Panel>
        {current.length > 0 ? (
          <EventTable label={t("list.title")} events={current} mayCopy={mayCreate} />
        ) : (
          <EmptyState title={t("list.empty")}>{t(mayCreate ? "list.emptyHint" : "list.emptyAsk")}</EmptyState>
        )}
      </Panel>
      {count > 0 ? (
        <section className="mt-5">
          {showsArchived ? (
            <>
              <h2 className="mb-2 font-normal text-[15px] text-ink-2">{t("list.archived", { count })}</h2>
              <Panel>
                <EventTable label={t("list.archived", { count })} events={archived} mayCopy={mayCreate} />
              </Panel>
            </>
          ) : (
            <Link href="/events?archived" className="text-[15px] text-blue">
              {t("list.archived", { count })}
            </Link>
          )}
        </section>
      ) : null}
    </>
  )
}
