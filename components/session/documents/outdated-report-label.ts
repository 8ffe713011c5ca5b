import type { Translator } from "next-intl"
import type { OutdatedReport } from "@/lib/session/documents/schema/printed-reports"

/** Names an outdated report, with its meeting or the number of people whose pages differ. */
export function labelOutdatedReport(t: Translator<"documents">, { kind, meeting, people }: OutdatedReport): string {
  const paper = t(`kind.${kind}`)
  if (meeting) return t("reprint.report", { title: meeting.title, paper })
  return people ? t("reprint.pages", { paper, count: people.length }) : paper
}
