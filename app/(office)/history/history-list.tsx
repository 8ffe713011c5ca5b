import { getTranslations } from "next-intl/server"
import { ArrangementButton } from "@/components/core/undo/arrangement-button"
import { TurnButton } from "@/components/core/undo/turn-button"
import { Badge } from "@/components/ui/badge"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { usualEventType } from "@/lib/core/events/rules/assembly"
import { stepText } from "@/lib/core/undo-steps/rules/words"
import type { Locale } from "@/lib/kernel/locale"
import { messageWith } from "@/lib/kernel/sentence"
import { momentLabel } from "@/lib/kernel/zoned"
import { currentLocale } from "@/lib/platform/i18n"
import type { HistoryEntry, HistoryPage } from "@/lib/workflows/undo/queries/list"
import { undoOrRedoAction } from "../events/[eventId]/history/actions"
import { undoArrangementAction } from "../events/[eventId]/schedule/arrange/actions"

/** What was done, in words. */
async function wordsOf(entry: HistoryEntry, zone: string, locale: Locale): Promise<string> {
  if (entry.kind === "step") {
    const [t, fields] = await Promise.all([getTranslations("undo"), getTranslations("people.fields")])
    return stepText(entry.step, { t, fields, locale, zone })
  }
  if (entry.kind === "arrangement") return (await getTranslations("undo"))("arranged", { count: entry.meetings })
  const t = await getTranslations("lateChange")
  return t("record.title", {
    name: entry.subject,
    what: messageWith(t, `whats.${entry.what}` as "whats.leave", { assembly: usualEventType() }),
  })
}

/** The changes of an event or of the office, each with its way back. */
export async function HistoryList({ eventId, zone, entries, total, page, pages }: HistoryPage) {
  const [t, locale] = await Promise.all([getTranslations("undo"), currentLocale()])
  const rows = await Promise.all(entries.map(async (entry) => ({ entry, what: await wordsOf(entry, zone, locale) })))
  return (
    <>
      <PageHead title={t("title")} lead={t("lead")} />
      <Panel>
        {rows.length === 0 ? (
          <EmptyState title={t("empty")}>{t("emptyBody")}</EmptyState>
        ) : (
          <List
            label={t("title")}
            columns={[
              t("columns.what"),
              t("columns.who"),
              t("columns.when"),
              { title: t("columns.actions"), actions: true },
            ]}
            rows={rows.map(({ entry, what }) => ({
              key: entry.kind === "step" ? entry.step.id : `${entry.kind} ${entry.at.getTime()}`,
              cells: [
                <div key="what" className="flex flex-wrap items-center gap-x-3 gap-y-1">
                  <span className="font-medium">{what}</span>
                  {entry.undoneByName ? <Badge>{t("undoneBy", { name: entry.undoneByName })}</Badge> : null}
                  {entry.can === "later" ? <span className="text-ink-2">{t("later")}</span> : null}
                </div>,
                entry.byName,
                momentLabel(entry.at, zone, locale),
                <Act key="act" entry={entry} eventId={eventId} what={what} look={t("look")} />,
              ],
            }))}
            paged={{ found: total, page, pages, queryName: null }}
          />
        )}
      </Panel>
    </>
  )
}

function Act({ entry, eventId, what, look }: { entry: HistoryEntry; eventId: string; what: string; look: string }) {
  if (entry.kind === "change")
    return (
      <Link href={`/events/${eventId}/change/${entry.changeId}`} className="text-[14px] text-blue">
        {look}
      </Link>
    )
  if (entry.can !== "undo" && entry.can !== "redo") return null
  if (entry.kind === "arrangement") return <ArrangementButton eventId={eventId} undo={undoArrangementAction} />
  return (
    <TurnButton {...{ eventId, what }} stepId={entry.step.id} redo={entry.can === "redo"} turn={undoOrRedoAction} />
  )
}
