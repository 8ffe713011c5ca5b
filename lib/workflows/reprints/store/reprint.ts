import type { RunPaper } from "@/lib/day/run-sheet/schema/choices"
import { printRunSheet } from "@/lib/day/run-sheet/store/papers"
import type { UserActor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import type { OutdatedReport } from "@/lib/session/documents/schema/printed-reports"
import { printCateringList } from "@/lib/session/documents/store/catering"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import type { PrintMoment } from "@/lib/session/documents/store/report"
import { printShifts, printTasksWithDuties } from "@/lib/session/shifts/store/papers"
import { reprintStaleWithTasks } from "@/lib/session/tasks/store/card-papers"
import { loadOutdatedReports } from "../queries/outdated"

type Printed = Promise<Outcome<PrintedFile, PrintRefusal>>

async function reprintReport(actor: UserActor, eventId: string, outdated: OutdatedReport, when: PrintMoment): Printed {
  const { kind, meeting, version = "latest", people: replaces } = outdated
  const asked = { eventId, format: "pdf", of: "" } as const
  if (kind === "rota") return printShifts(actor, { ...asked, paper: "rota", isReplacement: true }, when)
  if (kind === "shift-sheets") return printShifts(actor, { ...asked, paper: "people", replaces }, when)
  if (kind === "notebooks") return printTasksWithDuties(actor, { ...asked, paper: "notebook", replaces }, when)
  if (!meeting) return refuse({ code: "nothing_to_print" })
  if (kind === "catering") return printCateringList(actor, { ...asked, meeting: meeting.id, version }, when)
  const papers: Record<typeof kind, RunPaper> = { "run-script": "script", "run-sheet": "sheet", "run-awards": "awards" }
  return printRunSheet(actor, { ...asked, meetingId: meeting.id, paper: papers[kind], isReplacement: true }, when)
}

/** `reprintStaleWithTasks`, with the outdated reports that this user may print. */
export async function reprintOutdated(actor: UserActor, eventId: string, when: PrintMoment): Printed {
  const files: PrintedFile[] = []
  for (const outdated of await loadOutdatedReports(actor, eventId, when.now)) {
    const printed = await reprintReport(actor, eventId, outdated, when)
    if (printed.ok) files.push(printed.value)
  }
  return reprintStaleWithTasks(actor, eventId, when, files)
}
