import { getLocale, getTranslations } from "next-intl/server"
import { Badge } from "@/components/ui/badge"
import { Panel } from "@/components/ui/panel"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { messageOfData } from "@/lib/kernel/sentence"
import { momentLabel } from "@/lib/kernel/zoned"
import type { PrintPageData } from "@/lib/session/documents/queries/page-data"
import { printHistory, printVariant } from "@/lib/session/documents/rules/printed/history"
import type { PrintedRecord } from "@/lib/session/documents/schema/printed"
import { printSource } from "./print-source"

const SHOWN = 20
const SHOWN_EARLIER = 20

/** The prints of an event, one line for each document, with the earlier ones of the same behind it. */
export async function PrintRecords({ pageData }: { pageData: PrintPageData }) {
  const t = await getTranslations("documents")
  const locale = (await getLocale()) as Locale
  const newest = pageData.versions[0]?.number ?? 0
  const titles = new Map(pageData.meetings.map((meeting) => [meeting.id, meeting.title]))
  const when = (print: PrintedRecord) => (
    <>
      <span className="tabular-nums text-ink-2">{momentLabel(print.createdAt, pageData.event.zone, locale)}</span>
      {isSmallMeeting(pageData.event) || (print.versionNumber ?? print.releaseNumber) === null ? null : (
        <span className="text-ink-2">{printSource(t, print)}</span>
      )}
      <span className="text-ink-2">{print.userName}</span>
    </>
  )
  return (
    <Panel title={t("desk.records")} padded>
      {pageData.prints.length === 0 ? <p className="m-0 text-ink-2">{t("desk.recordsNone")}</p> : null}
      <ul className="m-0 list-none p-0">
        {printHistory(pageData.prints)
          .slice(0, SHOWN)
          .map(({ key, latest, earlier }) => (
            <li
              key={key}
              className="flex flex-wrap items-baseline gap-x-3 border-line border-b py-1.5 text-[14px] last:border-b-0"
            >
              <span className="min-w-0 basis-full sm:basis-80">
                <strong className="font-medium">{messageOfData(t, `kind.${latest.kind}`)}</strong>{" "}
                <span className="text-ink-2">
                  {[printVariant({ t }, latest), titles.get(latest.meetingId ?? "")].filter(Boolean).join(" · ")}
                </span>
              </span>
              {when(latest)}
              {latest.contents === null && latest.versionNumber !== null && latest.versionNumber < newest ? (
                <Badge tone="amber" mark>
                  {t("desk.stale", { number: newest })}
                </Badge>
              ) : null}
              {earlier.length > 0 ? (
                <details className="basis-full">
                  <summary className="cursor-pointer text-blue">
                    {t("reprint.earlier", { count: earlier.length })}
                  </summary>
                  <ul className="m-0 list-none py-1 pl-4">
                    {earlier.slice(0, SHOWN_EARLIER).map((print) => (
                      <li key={print.id} className="flex flex-wrap gap-x-3">
                        {when(print)}
                      </li>
                    ))}
                  </ul>
                </details>
              ) : null}
            </li>
          ))}
      </ul>
    </Panel>
  )
}
