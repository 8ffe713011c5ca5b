import { eventFor } from "@/lib/core/events/queries/access"
import { pastMeetings } from "@/lib/core/people/queries/listing"
import { findOutdatedRunPapers } from "@/lib/day/run-sheet/queries/papers"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { findOutdatedCateringLists } from "@/lib/session/documents/queries/catering"
import { loadReportPrints } from "@/lib/session/documents/queries/prints"
import {
  type FindOutdatedReports,
  type OutdatedReport,
  REPORT_KINDS,
  type ReportKind,
} from "@/lib/session/documents/schema/printed-reports"
import {
  findOutdatedNotebooks,
  findOutdatedRota,
  findOutdatedShiftSheets,
} from "@/lib/session/shifts/queries/outdated-papers"

const FINDERS: Readonly<Record<ReportKind, FindOutdatedReports>> = {
  catering: findOutdatedCateringLists,
  "run-script": findOutdatedRunPapers,
  "run-sheet": findOutdatedRunPapers,
  "run-awards": findOutdatedRunPapers,
  rota: findOutdatedRota,
  "shift-sheets": findOutdatedShiftSheets,
  notebooks: findOutdatedNotebooks,
}

/**
 * The printed reports that would now say something else, unless their meeting or their event is over. A report that was never
 * printed is not built.
 */
export async function loadOutdatedReports(actor: Actor, eventId: string, now: Date): Promise<OutdatedReport[]> {
  const prints = await loadReportPrints(eventId)
  const event = prints.length > 0 ? (await eventFor(actor, eventId))?.event : undefined
  if (!event) return []
  const endedIds = (await pastMeetings(db(), eventId, now)).map(({ id }) => id)
  const inUse = prints.filter(({ meetingId }) =>
    meetingId === null ? dayOf(now, event.zone) <= event.endsOn : !endedIds.includes(meetingId),
  )
  const outdated: OutdatedReport[] = []
  for (const [find, own] of groupedBy(inUse, ({ kind }) => FINDERS[kind]))
    outdated.push(...(await find(actor, event, own)))
  return outdated.sort((a, b) => REPORT_KINDS.indexOf(a.kind) - REPORT_KINDS.indexOf(b.kind))
}
