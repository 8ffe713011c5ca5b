import { z } from "zod"
import { bodyOfEvent } from "@/lib/core/directory/queries/bodies"
import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { namedPeople } from "@/lib/day/attendance/queries/page-data"
import type { Actor } from "@/lib/kernel/actor"
import { UnreadableRecord } from "@/lib/kernel/frozen"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { hasCome } from "../rules/meetings-held"
import { fiveYearsBefore, proposeFor } from "../rules/propose"
import { countedFor } from "../rules/series"
import { ruleSetsOf } from "../rules/shipped"
import { DECISION_OUTCOMES } from "../schema/inputs"
import type { AbsenceProposal } from "../schema/record"
import { ABSENCE_ACTIONS } from "../schema/rule-set"
import { readableRecords, withheldPersons } from "./readable"
import { attendanceOf } from "./records"

/**
 * The attendance of an event's people over the term, what its own rules and those of its body propose (gravest first), and what was decided (newest
 * first). `only`: of one participation. Null unless the actor runs the event, and when there is no such person.
 * Only records of events that the actor runs are counted; `withheld` lists the persons who have others.
 */
export async function absencesFor(actor: Actor, eventId: string, now: Date, only?: string) {
  const access = await eventFor(actor, eventId)
  if (!access || !mayRunEvent(actor, access.membership)) return null
  const { event } = access
  const everybody = await namedPeople(eventId)
  const people = everybody.filter(({ id }) => (only ?? id) === id)
  if (only !== undefined && people.length === 0) return null
  const personIds = people.map(({ personId }) => personId)
  const today = dayOf(now, event.zone)
  const body = await bodyOfEvent(eventId)
  const termFrom = event.settings.absences.termFrom || body?.settings.absences.termFrom || fiveYearsBefore(today)
  const mayRead = await readableRecords(actor, personIds)
  const [records, withheld, rows] = await Promise.all([
    attendanceOf(personIds, termFrom, now, { eventId, mayRead }),
    withheldPersons(personIds, termFrom, mayRead),
    db().absenceDecision.findMany({ where: { personId: { in: personIds } }, orderBy: { id: "desc" } }),
  ])
  const decisions = rows
    .filter(mayRead)
    .map((row) => ({ ...row, outcome: z.enum(DECISION_OUTCOMES).parse(row.outcome) }))
  const sets = ruleSetsOf(event.settings.absences, body?.settings.absences)
  if (!sets.ok) throw new UnreadableRecord({ code: "record_damaged", at: "absences.ownRules" })
  const gravity = ({ rule }: AbsenceProposal): number => ABSENCE_ACTIONS.indexOf(rule.action)
  const asksShare = sets.value.some(({ rules }) => rules.some((rule) => rule.attendedBelow))
  let proposed = proposeFor(countedFor(body, records), sets.value, today, termFrom)
  // Only everybody's records tell which meetings were held, and so what is in a row, and of how many a share is.
  if (only !== undefined && (proposed.length > 0 || (asksShare && !records.every(hasCome)))) {
    const allIds = everybody.map(({ personId }) => personId)
    const all = await attendanceOf(allIds, termFrom, now, { eventId, mayRead: await readableRecords(actor, allIds) })
    proposed = proposeFor(countedFor(body, all), sets.value, today, termFrom).filter(({ person }) =>
      personIds.includes(person),
    )
  }
  const proposals = proposed
    .sort((a, b) => gravity(b) - gravity(a))
    .map((proposal) => ({
      ...proposal,
      decision: decisions.find(
        (decision) => decision.personId === proposal.person && decision.proposalKey === proposal.key,
      ),
    }))
  return { event, body, today, people, records, ruleSets: sets.value, proposals, decisions, withheld }
}
export type AbsencePageData = NonNullable<Awaited<ReturnType<typeof absencesFor>>>
