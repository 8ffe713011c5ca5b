import { getTranslations } from "next-intl/server"
import { Link } from "@/components/ui/link"
import { EmptyState, Panel } from "@/components/ui/panel"
import type { WaitingItem } from "@/lib/inbox/schema"

/** The page where a decision is made. */
export function waitingPlace(item: WaitingItem): string {
  switch (item.code) {
    case "room_approvals":
      return "/rooms/approvals"
    case "people_to_erase":
      return "/rooms/settings"
    case "version_to_check":
    case "version_to_publish":
      return `/events/${item.eventId}/publish`
    case "change_to_check":
      return `/events/${item.eventId}/change/check`
    case "change_to_correct":
      return `/events/${item.eventId}/change/records`
    case "release_to_check":
    case "release_to_approve":
      return `/events/${item.eventId}/seating/${item.meetingId}/releases`
    case "receipts_to_decide":
      return `/events/${item.eventId}/notices`
  }
}

const meetingOf = (item: WaitingItem): string => ("meeting" in item ? item.meeting : "")

/** What is to be decided, without its event. */
export async function WaitingLine({ item }: { item: WaitingItem }) {
  const t = await getTranslations("tasks.waiting")
  return "count" in item ? t(item.code, { count: item.count }) : t(item.code, { by: item.by, meeting: meetingOf(item) })
}

/** The decisions that wait for the user, each with a link. */
export async function WaitingList({ items }: { items: readonly WaitingItem[] }) {
  const t = await getTranslations("tasks.waiting")
  return (
    <Panel title={t("title")} aside={items.length > 0 ? items.length : null}>
      {items.length === 0 ? (
        <EmptyState title={t("none")} />
      ) : (
        <ul className="m-0 list-none p-0">
          {items.map((item) => (
            <li
              key={waitingPlace(item)}
              className="flex flex-wrap items-baseline gap-x-3 border-line-2 border-b px-4 py-2.5 last:border-b-0"
            >
              <span className="min-w-0 flex-1" style={{ flexBasis: 240 }}>
                <WaitingLine item={item} />
                {"event" in item ? <span className="text-ink-2"> · {item.event}</span> : null}
              </span>
              <Link href={waitingPlace(item)} className="inline-flex min-h-7 items-center text-blue">
                {t("open")}
              </Link>
            </li>
          ))}
        </ul>
      )}
    </Panel>
  )
}
