import { getLocale, getTranslations } from "next-intl/server"
import { RunBy } from "@/components/core/events/run-by"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { runByOthers } from "@/lib/core/events/queries/sharing"
import type { EventLine } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { dayRange } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { CopyEvent } from "./copy-event"

export async function EventTable({
  label,
  events,
  mayCopy,
}: {
  label: string
  events: readonly EventLine[]
  mayCopy: boolean
}) {
  const [t, locale] = await Promise.all([getTranslations("events"), getLocale()])
  const running = await runByOthers(
    await requireActor(),
    events.flatMap(({ id, mayOpen }) => (mayOpen ? [] : id)),
  )
  const daysOf = ({ startsOn, endsOn }: EventLine): string => {
    const [from, to] = dayRange(new Date(startsOn), new Date(endsOn), "UTC", locale as Locale)
    return t("list.span", { from, to })
  }
  const rows = events.map((event) => ({
    key: event.id,
    values: [event.title, event.startsOn],
    cells: [
      event.mayOpen ? (
        <Link key="title" href={`/events/${event.id}`} className="font-bold font-serif text-[17px] text-ink">
          {event.title}
        </Link>
      ) : (
        <RunBy key="title" title={event.title} names={running.get(event.id) ?? []} className="font-serif text-[17px]" />
      ),
      daysOf(event),
      event.people,
      event.meetings,
      event.publishedVersion ? (
        <Badge key="version" tone="pine" mark>
          {t("list.published", { number: event.publishedVersion })}
        </Badge>
      ) : (
        <Badge key="version">{t("list.draft")}</Badge>
      ),
      event.mayRun ? (
        <span key="buttons" className="inline-flex flex-wrap justify-end gap-1.5">
          {mayCopy ? <CopyEvent event={event} /> : null}
          <LinkButton size="sm" href={`/events/${event.id}/settings`}>
            {t("list.settings")}
          </LinkButton>
        </span>
      ) : null,
    ],
  }))
  const columns = [
    { title: t("list.event"), className: "max-sm:w-full sm:min-w-36" },
    { title: t("list.days"), className: "md:whitespace-nowrap" },
    { title: t("list.people"), className: "hidden sm:table-cell" },
    { title: t("list.meetings"), className: "hidden sm:table-cell" },
    t("list.version"),
    { title: t("list.do"), actions: true, className: "ml-auto text-right" },
  ]
  return <List label={label} columns={columns} rows={rows} />
}
