import type { z } from "zod"
import { loadBranding } from "@/lib/core/branding/queries"
import { eventFor } from "@/lib/core/events/queries/access"
import type { UserActor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import { handOutReport, type PrintMoment } from "@/lib/session/documents/store/report"
import { mayReadTasks } from "@/lib/session/tasks/policy"
import { loadPublishedToDo } from "@/lib/session/tasks/queries/own-sheet"
import type { taskPaperInput } from "@/lib/session/tasks/schema"
import { reprintStaleWithTasks } from "@/lib/session/tasks/store/card-papers"
import { printTasks } from "@/lib/session/tasks/store/papers"
import { loadTimedDuties } from "../queries/duties"
import { isPrintedRotaOutdated } from "../queries/outdated-rota"
import { holderIdsOf, loadRota } from "../queries/rota"
import { hasHolder } from "../rules/conflicts"
import { rotaPrintName, rotaTables, sheetBlocks, wallBlocks } from "../rules/papers"
import type { shiftPaperInput } from "../schema"

/** `printTasks`, with people's shifts and the meetings that they staff in their notebooks. */
export const printTasksWithDuties = (
  actor: UserActor,
  input: z.output<typeof taskPaperInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> => printTasks(actor, input, when, loadTimedDuties)

/** The rota for the wall, or a sheet for each person who has a shift. Refusals: no_such_event, nothing_to_print. */
export async function printShifts(
  actor: UserActor,
  { eventId, paper, of, format }: z.output<typeof shiftPaperInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadTasks(actor)) return refuse({ code: "no_such_event" })
  const { event } = access
  const { shifts: all, nameOf } = await loadRota(event)
  const shifts = all.filter(({ cancelled }) => !cancelled)
  const t = wordsFor(when.locale, "shiftPapers")
  const words = { t, locale: when.locale, zone: event.zone, nameOf }
  const head = { title: t(`paper.${paper}`), subtitle: event.title }
  if (paper === "rota") {
    if (shifts.length === 0) return refuse({ code: "nothing_to_print" })
    const tables = rotaTables(shifts, words)
    const blocks = format === "xlsx" ? tables : wallBlocks(tables)
    const report = { ...head, blocks, landscape: true, headsSheets: true }
    const madeAs = format === "xlsx" ? undefined : rotaPrintName(eventId)
    return handOutReport(actor, event, { report, format, people: holderIdsOf(shifts), madeAs }, when)
  }

  const ids = holderIdsOf(shifts).filter((id) => of === "" || id === of)
  if (ids.length === 0) return refuse({ code: "nothing_to_print" })
  const [toDo, { contactName, contactPhone }] = await Promise.all([loadPublishedToDo(eventId), loadBranding(event)])
  const byName = new Intl.Collator(when.locale)
  const sheets = ids
    .sort((a, b) => byName.compare(nameOf(a), nameOf(b)))
    .map((id) => ({
      id,
      shifts: shifts.filter((shift) => hasHolder(shift, id)),
      tasks: toDo.filter(({ ownerId, helperIds }) => ownerId === id || helperIds.includes(id)),
    }))
  const contact = [contactName, contactPhone].filter(Boolean).join(" ")
  const facts = [[t("event"), event.title] as const, ...(contact ? [[t("contact"), contact] as const] : [])]
  const people = new Set([
    ...holderIdsOf(sheets.flatMap((sheet) => sheet.shifts)),
    ...sheets.flatMap((sheet) => sheet.tasks.map(({ ownerId }) => ownerId)).filter((id) => id !== null),
  ])
  const report = { ...head, subtitle: "", blocks: sheetBlocks(sheets, facts, words) }
  return handOutReport(actor, event, { report, people: [...people] }, when)
}

/** `reprintStaleWithTasks`, with the rota if that is outdated. */
export async function reprintStaleWithRota(
  actor: UserActor,
  eventId: string,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const isOutdated = await isPrintedRotaOutdated(actor, eventId)
  const rota = isOutdated ? await printShifts(actor, { eventId, paper: "rota", of: "", format: "pdf" }, when) : null
  return reprintStaleWithTasks(actor, eventId, when, rota?.ok ? [rota.value] : [])
}
