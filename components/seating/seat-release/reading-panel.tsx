import { getTranslations } from "next-intl/server"
import { buttonClass, LinkButton } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { READING_ORDERS, type ReadingOrder } from "@/lib/seating/rules/release/read-aloud"
import { sentReading } from "@/lib/seating/rules/release/sent-reading"
import type { ReleasePageData } from "@/lib/session/documents/queries/release-page-data"
import { ReadingList } from "./reading-list"
import { stateWords } from "./state-words"

type Props = { pageData: ReleasePageData; order: ReadingOrder; here: string; mayPrint: boolean }

/**
 * The read-aloud list of the open release (or of the current seats) in one of three orders, with a link to print it.
 */
export async function ReadingPanel({ pageData, order, here, mayPrint }: Props) {
  const t = await getTranslations("releases")
  const { rows, state } = pageData.reading
  const count = rows.reduce((sum, row) => sum + row.lines.length, 0)
  const listId = pageData.open?.id ?? pageData.plan.id
  const version = state.kind === "release" ? `release:${state.number}` : "draft"
  const paper = new URLSearchParams({ meeting: pageData.meetingId, version, reading: order })
  return (
    <Panel
      title={t("reading.title")}
      aside={t("reading.aside", { state: stateWords(t, state), rows: rows.length, count })}
      actions={
        mayPrint ? (
          <LinkButton size="sm" target="_blank" href={`/api/events/${pageData.event.id}/documents/read-aloud?${paper}`}>
            {t("reading.print")}
          </LinkButton>
        ) : null
      }
    >
      <nav
        aria-label={t("reading.order")}
        className="no-print flex flex-wrap items-center gap-1.5 border-line-2 border-b px-4 py-2 text-[14px]"
      >
        <span className="text-ink-2">{t("reading.order")}</span>
        {READING_ORDERS.map((choice) => (
          <Link
            key={choice}
            href={`${here}?order=${choice}`}
            scroll={false}
            aria-current={choice === order ? "true" : undefined}
            className={classNames(buttonClass("plain", "sm"), choice === order && "border-ink bg-ink! text-white!")}
          >
            {t(`reading.${choice}`)}
          </Link>
        ))}
      </nav>
      <ReadingList listId={listId} sent={sentReading(rows)} />
    </Panel>
  )
}
