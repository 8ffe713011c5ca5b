import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { provisionalYearsOf } from "@/lib/core/events/rules/lead-time"
import type { EventHead } from "@/lib/core/events/schema"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import type { ReportBlock } from "@/lib/session/documents/schema/report"
import type { TaskDto } from "../schema"

/** The paragraph that opens a paper of tasks whose deadlines rest on holidays that are not announced yet; else nothing. */
export async function loadProvisionalNote(
  event: EventHead,
  tasks: readonly TaskDto[],
): Promise<(locale: Locale) => ReportBlock[]> {
  const years = provisionalYearsOf(tasks, await leadContextOf(event))
  return (locale) =>
    years.length > 0
      ? [{ kind: "text", text: wordsFor(locale, "holidays")("provisional", { years: listed(years, locale) }) }]
      : []
}
