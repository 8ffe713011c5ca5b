import { eventTraits } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { describeNeeds } from "@/lib/core/people/rules/describe-needs"
import type { Actor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { accept } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { cateringList, dietBeyondDish, withLateGuests } from "../rules/catering"
import { formatOfPrint, localeOfPrint, newestPrints } from "../rules/printed/reports"
import type { FindOutdatedReports, OutdatedReport, ReportPrint } from "../schema/printed-reports"
import type { ReportFormat } from "../schema/report"
import { loadDiners, type People } from "./diners"
import { type PlanToPrint, planToPrint } from "./plan"
import { isReportOutdated, type NamingReport } from "./report-digest"

/** The caterer's list in one format. Null when the plan has no such meeting. */
export function buildCateringReport(
  { access, plan }: PlanToPrint,
  meetingId: string,
  people: People,
  locale: Locale,
  format: ReportFormat,
): NamingReport | null {
  const words = wordsFor(locale, "people")
  const needs = new Map(
    people.map((person) => {
      const diet = dietBeyondDish(person.diet, person.meal)
      return [person.id, { ...describeNeeds({ ...person, diet }, words), meal: person.meal }]
    }),
  )
  const t = wordsFor(locale, "documents")
  const paper = { plan, version: null, now: new Date(0), locale, t, small: isSmallMeeting(access.event) }
  const list = cateringList(paper, meetingId, needs)
  if (!list) return null
  return { report: format === "xlsx" ? { ...list.report, blocks: list.detailed } : list.report, people: list.people }
}

/**
 * The plan to cater for: a guest must not be left out because a change is unpublished.
 * `knownDraft`: the draft, if the caller has built it already.
 */
export async function cateringPlan(
  actor: Actor,
  { access: { event }, plan, version, release }: PlanToPrint,
  knownDraft?: PlanToPrint["plan"],
): Promise<PlanToPrint["plan"]> {
  if (eventTraits(event).followsCongressRules) return plan
  const known = version === null && release === null ? plan : knownDraft
  const draft = known ? accept({ plan: known }) : await planToPrint(actor, event.id, "draft")
  return withLateGuests(plan, draft.ok ? draft.value.plan : plan)
}

async function isListOutdated(print: ReportPrint, found: PlanToPrint, meetingId: string): Promise<boolean> {
  const people = await loadDiners(found.access.event.id, meetingId)
  const today = buildCateringReport(found, meetingId, people, localeOfPrint(print), formatOfPrint(print))
  return today !== null && isReportOutdated(print, today)
}

/** A list from a published version is compared with the newest version, and any other with the draft. */
export const findOutdatedCateringLists: FindOutdatedReports = async (actor, { id: eventId }, all) => {
  const prints = newestPrints(all)
  const outdated: OutdatedReport[] = []
  const draft = prints.some(({ versionNumber }) => versionNumber === null)
    ? await planToPrint(actor, eventId, "draft")
    : null
  for (const version of ["latest", "draft"] as const) {
    const printed = prints.filter(({ versionNumber }) => (versionNumber === null) === (version === "draft"))
    if (printed.length === 0) continue
    const found = version === "draft" ? draft : await planToPrint(actor, eventId, version)
    if (!found?.ok) continue
    const plan = await cateringPlan(actor, found.value, draft?.ok ? draft.value.plan : undefined)
    for (const { id, title, cancelled } of plan.meetings) {
      const print = printed.find(({ meetingId }) => meetingId === id)
      if (print && !cancelled && (await isListOutdated(print, { ...found.value, plan }, id)))
        outdated.push({ kind: "catering", meeting: { id, title }, version })
    }
  }
  return outdated
}
