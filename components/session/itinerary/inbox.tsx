import { Badge } from "@/components/ui/badge"
import type { InboxItem } from "@/lib/core/notices/queries/inbox"
import { isOpen } from "@/lib/core/presence/rules/answer"
import { momentLabel } from "@/lib/kernel/zoned"
import type { OwnWords } from "./own-words"

type Props = { words: OwnWords; link: string; items: readonly InboxItem[]; zone: string }

/** The delegate's notices. Plain links, because prefetching would mark them as read. */
export function Inbox({ words: { t, locale }, link, items, zone }: Props) {
  return (
    <section aria-label={t("inbox")}>
      <h2 className="m-0 mb-1 font-semibold text-[1em] text-ink-2">{t("inbox")}</h2>
      <ul className="link-rows">
        {items.map((item) => (
          <li key={item.recipientId}>
            <a href={`/p/${link}/n/${item.recipientId}`} className="flex flex-wrap items-center gap-x-3">
              <span className={`min-w-0 flex-1 ${item.readAt || item.replacedById ? "" : "font-semibold"}`}>
                {item.title}
              </span>
              {item.replacedById ? (
                <Badge>{t("replaced")}</Badge>
              ) : item.readAt ? null : (
                <Badge tone="seal" mark>
                  {t("unread")}
                </Badge>
              )}
              {item.kind === "EXPLICIT" && item.wantsAnswer && isOpen(item.standing) ? (
                <Badge tone="amber" mark>
                  {t("wantsAnswer")}
                </Badge>
              ) : null}
              <span className="w-full text-[0.85em] text-ink-2">{momentLabel(item.createdAt, zone, locale)}</span>
            </a>
          </li>
        ))}
      </ul>
    </section>
  )
}
