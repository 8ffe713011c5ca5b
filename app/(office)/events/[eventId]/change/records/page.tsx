import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { currentLocale } from "@/lib/platform/i18n"
import { changesOf } from "@/lib/workflows/late-change/queries/page-data"
import { headingOf } from "@/lib/workflows/late-change/rules/record"

type Props = { params: Promise<{ eventId: string }> }

export async function generateMetadata() {
  return { title: (await getTranslations("lateChange"))("records") }
}

export default async function ChangeRecordsPage({ params }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  const found = await changesOf(actor, eventId)
  if (!found) notFound()
  const [t, locale] = await Promise.all([getTranslations("lateChange"), currentLocale()])
  return (
    <>
      <PageHead
        title={t("records")}
        actions={<LinkButton href={`/events/${eventId}/change`}>{t("again")}</LinkButton>}
      />
      <Panel>
        {found.changes.length === 0 ? <EmptyState title={t("record.none")}>{t("record.noneBody")}</EmptyState> : null}
        <ul className="m-0 list-none p-0">
          {found.changes.map(({ id, record, at, byName, undoneAt, hasReturned }) => (
            <li
              key={id}
              className="flex flex-wrap items-baseline gap-x-3 border-line-2 border-b px-4 py-2.5 last:border-b-0"
            >
              <Link href={`/events/${eventId}/change/${id}`} className="min-h-7 font-medium text-blue">
                {t("record.title", {
                  name: record.subject.name,
                  what: t(`whats.${headingOf(record)}`, { assembly: assemblyOf(found.event) }),
                })}
              </Link>
              <span className="text-[14px] text-ink-2">{t("touched", { count: record.meetings.length })}</span>
              {undoneAt ? <Badge>{t("record.undoDone")}</Badge> : null}
              {hasReturned ? <Badge tone="pine">{t("record.returned")}</Badge> : null}
              <span className="ml-auto text-[14px] text-ink-2">
                {t("record.lead", { time: momentLabel(at, found.event.zone, locale), by: byName })}
              </span>
            </li>
          ))}
        </ul>
      </Panel>
    </>
  )
}
