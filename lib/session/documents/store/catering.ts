import type { z } from "zod"
import { maySeePersonalData } from "@/lib/core/events/policy"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { describeNeeds } from "@/lib/core/people/rules/describe-needs"
import type { Actor } from "@/lib/kernel/actor"
import { type Outcome, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { cateringDigest, cateringPlan } from "../queries/catering"
import { loadDiners } from "../queries/diners"
import { planToPrint } from "../queries/plan"
import { cateringList, dietBeyondDish } from "../rules/catering"
import { isFinal } from "../rules/paper"
import type { cateringInput } from "../schema/catering"
import type { PrintedFile, PrintRefusal } from "./print"
import type { PrintToRecord } from "./print-record"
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
  const { now, locale } = when
  const t = wordsFor(locale, "documents")
  const paper = { plan, version, release, now, locale, t, small: isSmallMeeting(access.event) }
  const peopleWords = wordsFor(locale, "people")
  const people = await loadDiners(eventId, meeting)
  const needs = new Map(
    people.map((person) => {
      const diet = dietBeyondDish(person.diet, person.meal)
      return [person.id, { ...describeNeeds({ ...person, diet }, peopleWords), meal: person.meal }]
    }),
  )
  const list = cateringList(paper, meeting, needs)
  if (!list) return refuse({ code: "nothing_to_print" })
  const blocks = format === "xlsx" ? list.detailed : list.report.blocks
  const report = { ...list.report, blocks, mark: isFinal(paper) ? "" : t("draft") }
  const digest = cateringDigest(plan, meeting, people) ?? ""
  const hasLateGuests = digest !== cateringDigest(found.value.plan, meeting, people)
  // No version holds dishes or needs, so the list never claims to be just that version.
  const source = version ? t(hasLateGuests ? "catering.versionChanged" : "catering.version", { number: version }) : ""
  const print: PrintToRecord = {
    eventId,
    kind: "catering",
    meetingId: meeting,
    versionNumber: version,
    releaseNumber: release?.number ?? null,
    contents: { format: 2, kind: "seats", section: "", seats: [], choices: { digest } },
  }
  return handOutReport(
    actor,
    access.event,
    { report, format, people: list.people, version: version ?? undefined, source, print },
    when,
  )
}
