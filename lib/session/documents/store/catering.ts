import type { z } from "zod"
import { maySeePersonalData } from "@/lib/core/events/policy"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { wordsFor } from "@/lib/platform/messages"
import { buildCateringReport, cateringPlan } from "../queries/catering"
import { loadDiners } from "../queries/diners"
import { planToPrint } from "../queries/plan"
import { loadReportDigest } from "../queries/report-digest"
import { isFinal } from "../rules/paper"
import { reportContents } from "../rules/printed/reports"
import type { cateringInput } from "../schema/catering"
import type { PrintedFile, PrintRefusal } from "./print"
import { handOutReport, type PrintMoment } from "./report"

/**
 * The caterer's list. Seats are those of the chosen version, while needs and added guests are today's. Refusals:
 * needs_hidden, nothing_to_print, and those of `planToPrint` and `handOutReport`.
 */
export async function printCateringList(
  actor: Actor,
  { eventId, meeting, version: wanted, format }: z.output<typeof cateringInput>,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const found = await planToPrint(actor, eventId, wanted, meeting)
  if (!found.ok) return found
  const { access, version, release } = found.value
  if (!maySeePersonalData(actor, access.membership)) return refuse({ code: "needs_hidden" })
  const plan = await cateringPlan(actor, found.value)
  const { locale } = when
  const small = isSmallMeeting(access.event)
  const t = wordsFor(locale, "documents")
  const people = await loadDiners(eventId, meeting)
  const list = buildCateringReport({ ...found.value, plan }, meeting, people, locale, format)
  if (!list) return refuse({ code: "nothing_to_print" })
  const report = { ...list.report, mark: isFinal({ version, release, small }) ? "" : t("draft") }
  const rowsOf = (source: typeof plan): string[] | undefined =>
    buildCateringReport({ ...found.value, plan: source }, meeting, people, locale, "xlsx")
      ?.report.blocks.flatMap((block) => (block.kind === "table" ? block.rows.map((row) => JSON.stringify(row)) : []))
      .sort()
  const hasLateGuests = plan !== found.value.plan && !isSame(rowsOf(plan), rowsOf(found.value.plan))
  // No version holds dishes or needs, so the list never claims to be just that version.
  const source = version ? t(hasLateGuests ? "catering.versionChanged" : "catering.version", { number: version }) : ""
  const contents = reportContents(await loadReportDigest(list, format), locale, format)
  const print = { kind: "catering", meetingId: meeting, releaseNumber: release?.number ?? null, contents } as const
  return handOutReport(
    actor,
    access.event,
    { report, format, people: list.people, version: version ?? undefined, source, print },
    when,
  )
}
