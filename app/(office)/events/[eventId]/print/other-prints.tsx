import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { paperAddress } from "@/components/session/documents/paper-address"
import { EVENT_PAGES, type EventPage, eventPagesOf } from "@/components/shell/pages"
import { FileLink } from "@/components/ui/file-link"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { areasOff } from "@/lib/core/office/queries/areas"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { UserActor } from "@/lib/kernel/actor"
import { loadRotaStart } from "@/lib/session/shifts/queries/first-shift"
import { tasksFor } from "@/lib/session/tasks/queries/tasks"

/** Pages whose prints depend on choices that are made there. */
const PAGES_WITH_PRINTS: readonly EventPage[] = [
  "handbook",
  "attendance",
  "runSheets",
  "materials",
  "buses",
  "lodging",
  "meals",
  "costs",
  "bulletins",
  "duty",
  "incidents",
  "absences",
  "readiness",
  "archive",
]

type Props = { actor: UserActor; eventId: string; offersLinks: boolean }

/** The prints that are not made from the schedule and the seats. */
export async function OtherPrints({ actor, eventId, offersLinks }: Props): Promise<ReactNode> {
  const [access, found, off, t, tasks, shifts, shell] = await Promise.all([
    eventFor(actor, eventId),
    tasksFor(actor, eventId),
    areasOff(),
    getTranslations("documents"),
    getTranslations("tasks"),
    getTranslations("shiftPapers"),
    getTranslations("shell"),
  ])
  if (!access) return null
  const allowed = eventPagesOf(actor, access.membership, off, assemblyOf(access.event))
  const taskPapers = found?.tasks.length ? (["breakdown", "assignment", "notebook"] as const) : []
  const shiftPapers = found && (await loadRotaStart(eventId)) ? (["rota", "people"] as const) : []
  return (
    <Panel title={t("desk.otherPrints")} padded>
      <div className="mb-3 flex flex-wrap gap-2 empty:hidden">
        {offersLinks && (await loadLinkAddress()) ? (
          <FileLink size="sm" href={`/api/events/${eventId}/documents/links?who=all`}>
            {t("desk.linkSlips")}
          </FileLink>
        ) : null}
        {taskPapers.map((paper) => (
          <FileLink key={paper} size="sm" href={paperAddress(eventId, "tasks", { paper })}>
            {tasks(`paper.${paper}`)}
          </FileLink>
        ))}
        {shiftPapers.map((paper) => (
          <FileLink key={paper} size="sm" href={paperAddress(eventId, "shifts", { paper })}>
            {shifts(`paper.${paper}`)}
          </FileLink>
        ))}
      </div>
      <p className="m-0 flex flex-wrap items-center gap-x-4 text-ink-2 text-sm">
        {t("desk.printedFrom")}
        {PAGES_WITH_PRINTS.filter((page) => allowed.includes(page)).map((page) => (
          <Link key={page} href={`/events/${eventId}${EVENT_PAGES[page].path}`} className="py-1 text-blue underline">
            {shell(`nav.${page}`)} ›
          </Link>
        ))}
      </p>
    </Panel>
  )
}
