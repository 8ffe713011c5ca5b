import { getTranslations } from "next-intl/server"
import { buttonClass } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import type { StaleWhole } from "@/lib/session/documents/rules/printed/outdated"
import type { StalePrints } from "@/lib/session/documents/schema/printed"
import type { OutdatedReport } from "@/lib/session/documents/schema/printed-reports"
import { labelOutdatedReport } from "./outdated-report-label"

type Props = { eventId: string; stale: readonly StalePrints[]; whole: StaleWhole; reports: readonly OutdatedReport[] }

/** The outdated papers of the event and of its meetings, and one link that prints everything again. */
export async function StaleEvent({ eventId, stale, whole, reports }: Props) {
  if (stale.length + whole.programme.length + whole.slips.size + reports.length === 0) return null
  const t = await getTranslations("documents")
  return (
    <Callout tone="amber" title={t("reprint.event")}>
      <ul className="mt-0 mb-2 list-none p-0">
        {whole.programme.map((kind) => (
          <li key={kind}>{t(`kind.${kind}`)}</li>
        ))}
        {whole.slips.size > 0 ? <li>{t("reprint.slips", { count: whole.slips.size })}</li> : null}
        {reports.map((report) => (
          <li key={`${report.kind} ${report.meeting?.id}`}>{labelOutdatedReport(t, report)}</li>
        ))}
        {stale.map(({ meetingId, title, cards, sheets }) => (
          <li key={meetingId}>{t("reprint.meeting", { title, cards, sheets })}</li>
        ))}
      </ul>
      {/* A plain link, because prefetching by the router would record a print. */}
      <a className={buttonClass("primary", "sm")} href={`/api/events/${eventId}/documents/stale`}>
        {t("reprint.all")}
      </a>
      <span className="ml-3 text-[14px] text-ink-2">{t("reprint.allHint")}</span>
    </Callout>
  )
}
