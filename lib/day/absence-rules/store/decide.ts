import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { lockBody, writeBodySettings } from "@/lib/core/directory/store/bodies"
import { mayRunEvent } from "@/lib/core/events/policy"
import { inEventAs } from "@/lib/core/events/store/lock"
import { writeSettingsPart } from "@/lib/core/events/store/update"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { absencesFor } from "../queries/page-data"
import { chosenRuleSets } from "../rules/shipped"
import type { absenceDecisionInput, absenceSettingsInput, bodyRulesInput } from "../schema/inputs"

/** Chooses the event's absence rules. Refuses absence_rules_wrong, and as `lockForDay`. */
export const saveAbsenceSettings = (actor: Actor, { eventId, settings }: z.output<typeof absenceSettingsInput>) =>
  inEventAs(actor, eventId, mayRunEvent, async (tx, event) => {
    const sets = chosenRuleSets(settings, "typed")
    if (!sets.ok) return sets
    await writeSettingsPart(tx, actor, event, "absences", settings)
    return accept(null)
  })

/** Chooses the absence rules that hold in every meeting of a body. Refuses absence_rules_wrong, and as `lockBody`. */
export const saveBodyRules = (actor: Actor, { bodyId, settings }: z.output<typeof bodyRulesInput>) =>
  inTransaction<Outcome<null>>(async (tx) => {
    const body = await lockBody(tx, actor, bodyId, "run")
    if (!body.ok) return body
    const sets = chosenRuleSets(settings, "typed")
    if (!sets.ok) return sets
    await writeBodySettings(tx, actor, body.value, { absences: settings })
    return accept(null)
  })

/**
 * Keeps what the person said about a proposal and what named people decided. Earlier decisions stay, and nothing else follows
 * from it by itself. Refusals: no_such_person, no_such_finding, decision_needs_names.
 */
export async function decideAbsence(
  actor: Actor,
  { eventId, participationId, ...decision }: z.output<typeof absenceDecisionInput>,
  now: Date,
): Promise<Outcome<null>> {
  const pageData = await absencesFor(actor, eventId, now, participationId)
  const [person] = pageData?.people ?? []
  if (!pageData || !person) return refuse({ code: "no_such_person" })
  if (!pageData.proposals.some(({ key }) => key === decision.proposalKey)) return refuse({ code: "no_such_finding" })
  if (decision.outcome !== "pending" && decision.deciders === "") return refuse({ code: "decision_needs_names" })
  return inEventAs(actor, eventId, mayRunEvent, async (tx) => {
    await tx.absenceDecision.create({
      data: { ...decision, eventId, personId: person.personId, byName: actor.name, at: now },
    })
    const subject = { kind: "participation", id: participationId, title: person.plainName }
    await writeAudit(tx, actor, {
      eventId,
      action: "attendance.decide",
      subject,
      after: { outcome: decision.outcome, by: decision.deciders },
    })
    return accept(null)
  })
}
