import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { inEventOrOfficeAs } from "@/lib/core/events/store/lock"
import type { Actor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import { messageOfData } from "@/lib/kernel/sentence"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import type { PrintMoment } from "@/lib/session/documents/store/report"
import { mayPlanTasks, mayReadTasks } from "@/lib/session/tasks/policy"
import { hasSecretariat, staffChoices } from "@/lib/session/tasks/queries/staff"
import { checkTaskPeople } from "@/lib/session/tasks/store/write"
import { incidentFactsOf } from "../queries"
import { contingencyRows } from "../rules"
import type { Contingency } from "../schema"
import {
  type contingencyFields,
  type planNoteInput,
  type saveContingencyInput,
  USUAL_PLANS,
  type usualPlansInput,
} from "../schema"

export const MOST_PLANS = 50
type Fields = z.output<typeof contingencyFields>

/** Writes a plan as its next version, in the caller's transaction. Refusals: no_such_person, owner_not_staff. */
export async function writeVersion(
  tx: Tx,
  actor: Actor,
  eventId: string,
  fields: Fields,
  { now, locale }: PrintMoment,
  before?: Contingency,
): Promise<Outcome<null>> {
  const workers = [fields.ownerId, fields.backupId].flatMap((id) => id ?? [])
  const known = await checkTaskPeople(tx, eventId, workers)
  if (!known.ok) return known
  // Whoever prepares a small meeting often takes part in it too.
  const outsiders = await tx.participation.count({
    where: { id: { in: workers }, category: { not: "STAFF" }, event: { kind: { not: "meeting" } } },
  })
  if (outsiders > 0 && (await hasSecretariat(eventId, tx))) return refuse({ code: "owner_not_staff" })
  const id = before?.id ?? newId()
  const version = (before?.version ?? 0) + 1
  const { nameOf } = await staffChoices(eventId, [], tx)
  const text = contingencyRows(fields, nameOf, wordsFor(locale, "incidents"))
    .map((row) => row.join("  "))
    .join("\n")
  const data = {
    ...fields,
    version,
    notes: { create: { kind: "version", version, text, authorName: actor.name, at: now } },
  }
  await tx.contingencyPlan.upsert({ where: { id }, create: { ...data, id, eventId }, update: data })
  await writeAudit(tx, actor, {
    eventId,
    action: before ? "contingency.update" : "contingency.create",
    subject: { kind: "contingency", id, title: fields.title },
    after: { version, ...pick(fields, ["ownerId", "backupId"]), _unlisted: true },
  })
  return accept(null)
}

/** Adds those of the eight usual plans that the event lacks, in the user's language. Refusals: no_such_person, owner_not_staff. */
export const addUsualPlans = (
  actor: Actor,
  { eventId, ...people }: z.output<typeof usualPlansInput>,
  when: PrintMoment,
) =>
  inEventOrOfficeAs(actor, eventId, mayPlanTasks, async (tx) => {
    const { plans } = await incidentFactsOf(eventId, tx)
    for (const [kind, reportMinutes] of Object.entries(USUAL_PLANS)) {
      const [title = "", trigger = "", ...steps] = messageOfData(
        wordsFor(when.locale, "incidents"),
        `usual.${kind}`,
      ).split("\n")
      if (plans.some((plan) => plan.title === title)) continue
      const written = await writeVersion(
        tx,
        actor,
        eventId,
        { ...people, title, trigger, steps, reportMinutes, drillOn: "" },
        when,
      )
      if (!written.ok) return written
    }
    return accept(null)
  })

/** Saves a plan as its next version, or removes it. Refusals: changed_meanwhile, contingency_exists, too_many_records, no_such_person, owner_not_staff. */
export const saveContingency = (
  actor: Actor,
  { eventId, planId, version, remove, ...fields }: z.output<typeof saveContingencyInput>,
  when: PrintMoment,
) =>
  inEventOrOfficeAs(actor, eventId, mayPlanTasks, async (tx) => {
    const { plans } = await incidentFactsOf(eventId, tx)
    const before = plans.find(({ id }) => id === planId)
    if (planId && before?.version !== version) return refuse({ code: "changed_meanwhile" })
    if (before && remove) {
      await tx.contingencyPlan.delete({ where: { id: before.id } })
      await writeAudit(tx, actor, {
        eventId,
        action: "contingency.delete",
        subject: { kind: "contingency", id: before.id, title: before.title },
      })
      return accept(null)
    }
    if (plans.some((plan) => plan !== before && plan.title === fields.title))
      return refuse({ code: "contingency_exists", title: fields.title })
    if (!before && plans.length >= MOST_PLANS) return refuse({ code: "too_many_records", most: MOST_PLANS })
    return before && isSame({ ...before, ...fields }, before)
      ? accept(null)
      : writeVersion(tx, actor, eventId, fields, when, before)
  })

export const MOST_NOTES = 200

/** Adds a comment, which is open to the whole office (集思广益), or a planner's record of a drill. Refusals: no_such_contingency, time_in_future, too_many_records. */
export const addPlanNote = (
  actor: Actor,
  { eventId, planId, text, drilledOn }: z.output<typeof planNoteInput>,
  now: Date,
) =>
  inEventOrOfficeAs(actor, eventId, drilledOn ? mayPlanTasks : mayReadTasks, async (tx, event) => {
    const plan = await tx.contingencyPlan.findFirst({ where: { id: planId, eventId } })
    if (!plan) return refuse({ code: "no_such_contingency" })
    const today = dayOf(now, event.zone)
    if (drilledOn > today) return refuse({ code: "time_in_future" })
    if ((await tx.contingencyNote.count({ where: { planId } })) >= MOST_NOTES)
      return refuse({ code: "too_many_records", most: MOST_NOTES })
    const kind = drilledOn ? "drill" : "comment"
    await tx.contingencyNote.create({
      data: {
        planId,
        kind,
        version: plan.version,
        text: `${drilledOn} ${text}`.trim(),
        authorName: actor.name,
        at: now,
      },
    })
    if (drilledOn !== "" && drilledOn >= plan.drilledOn)
      await tx.contingencyPlan.update({
        where: { id: planId },
        data: { drilledOn, drillOn: plan.drillOn > drilledOn ? plan.drillOn : "" },
      })
    await writeAudit(tx, actor, {
      eventId,
      action: `contingency.${kind}`,
      subject: { kind: "contingency", id: planId, title: plan.title },
    })
    return accept(null)
  })
