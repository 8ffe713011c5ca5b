import { loadBranding } from "@/lib/core/branding/queries"
import type { EventHead } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"
import { emptyReport, type NamingReport } from "@/lib/session/documents/queries/report-digest"
import type { PersonalReport, ReportFormat } from "@/lib/session/documents/schema/report"
import { loadPublishedToDo } from "@/lib/session/tasks/queries/own-sheet"
import { hasHolder } from "../rules/conflicts"
import { type PersonalSheet, rotaTables, sheetBlocks, wallBlocks } from "../rules/papers"
import { holderIdsOf, loadRota } from "./rota"

/** The rota for the wall. Null without shifts, unless it `isReplacement` for a printed one. Callers check permissions. */
export async function loadRotaReport(
  event: EventHead,
  locale: Locale,
  format: ReportFormat,
  isReplacement: boolean,
): Promise<NamingReport | null> {
  const { shifts: all, nameOf } = await loadRota(event)
  const shifts = all.filter(({ cancelled }) => !cancelled)
  const t = wordsFor(locale, "shiftPapers")
  if (shifts.length === 0) return isReplacement ? emptyReport(t("paper.rota"), locale) : null
  const tables = rotaTables(shifts, { t, locale, zone: event.zone, nameOf })
  const blocks = format === "xlsx" ? tables : wallBlocks(tables)
  const report = { title: t("paper.rota"), subtitle: event.title, blocks, landscape: true, headsSheets: true }
  return { report, people: holderIdsOf(shifts) }
}

type ShiftSheets = {
  readonly inLanguage: (locale: Locale) => PersonalReport
  /** The participations that the sheets of these people name. */
  readonly namedOn: (ids: readonly string[]) => string[]
}

/** A sheet for each person who has a shift. Callers check permissions. */
export async function loadShiftSheets(event: EventHead): Promise<ShiftSheets> {
  const [{ shifts: all, nameOf }, toDo, { contactName, contactPhone }] = await Promise.all([
    loadRota(event),
    loadPublishedToDo(event.id),
    loadBranding(event),
  ])
  const shifts = all.filter(({ cancelled }) => !cancelled)
  const contact = [contactName, contactPhone].filter(Boolean).join(" ")
  const sheetOf = (id: string): PersonalSheet => ({
    id,
    shifts: shifts.filter((shift) => hasHolder(shift, id)),
    tasks: toDo.filter(({ ownerId, helperIds }) => ownerId === id || helperIds.includes(id)),
  })
  return {
    inLanguage(locale) {
      const t = wordsFor(locale, "shiftPapers")
      const words = { t, locale, zone: event.zone, nameOf }
      const facts = [[t("event"), event.title] as const, ...(contact ? [[t("contact"), contact] as const] : [])]
      const byName = new Intl.Collator(locale)
      return {
        ids: holderIdsOf(shifts).sort((a, b) => byName.compare(nameOf(a), nameOf(b))),
        build: (ids) => ({
          title: t("paper.people"),
          subtitle: "",
          blocks: sheetBlocks(ids.map(sheetOf), facts, words),
        }),
      }
    },
    namedOn(ids) {
      const sheets = ids.map(sheetOf)
      const owners = sheets.flatMap(({ tasks }) => tasks.map(({ ownerId }) => ownerId)).filter((id) => id !== null)
      return [...new Set([...holderIdsOf(sheets.flatMap((sheet) => sheet.shifts)), ...owners])]
    },
  }
}
