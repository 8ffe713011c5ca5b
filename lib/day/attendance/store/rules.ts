import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { mayRunEvent } from "@/lib/core/events/policy"
import { inEventAs } from "@/lib/core/events/store/lock"
import { writeSettingsPart } from "@/lib/core/events/store/update"
import { leaveApprovers } from "@/lib/core/leave/queries/marks"
import type { Actor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import { instantOf } from "@/lib/kernel/zoned"
import type { attendanceSettingsInput, mandateInput, removeMandateInput } from "../schema/inputs"

/** Saves how the event counts and grants leave. Refuses local_rule_needs_source, no_such_account, and as `lockForDay`. */
export const saveAttendanceSettings = (actor: Actor, { eventId, settings }: z.output<typeof attendanceSettingsInput>) =>
  inEventAs(actor, eventId, mayRunEvent, async (tx, event) => {
    if (Object.values(settings.localQuorum).some(Boolean) && settings.localSource === "")
      return refuse({ code: "local_rule_needs_source" })
    const approvers = (await leaveApprovers(eventId, tx)).map(({ id }) => id)
    if (!["", ...approvers].includes(settings.longLeaveApproverId)) return refuse({ code: "no_such_account" })
    await writeSettingsPart(tx, actor, event, "attendance", settings)
    return accept(null)
  })

/** Notes that a listed deputy takes or leaves office at a local time. Refuses no_such_person, and as `lockForDay`. */
export const addMandateChange = (
  actor: Actor,
  { eventId, participationId, cause, day, time, basis }: z.output<typeof mandateInput>,
) =>
  inEventAs(actor, eventId, mayRunEvent, async (tx, event) => {
    const deputy = await tx.participation.findFirst({
      where: { id: participationId, eventId, category: "DEPUTY" },
      include: { person: true },
    })
    const at = instantOf(day, time, event.zone)
    if (!deputy || !at) return refuse({ code: "no_such_person" })
    await tx.mandateChange.create({ data: { participationId, cause, at, basis } })
    const subject = { kind: "participation", id: participationId, title: deputy.person.name }
    await writeAudit(tx, actor, {
      eventId,
      action: "mandate.create",
      subject,
      after: { cause, time: at.toISOString(), reason: basis },
    })
    return accept(null)
  })

/** Removes a change that was entered by mistake. Counts that were frozen meanwhile stay. Refuses no_such_entry. */
export const removeMandateChange = (actor: Actor, { eventId, changeId: id }: z.output<typeof removeMandateInput>) =>
  inEventAs(actor, eventId, mayRunEvent, async (tx) => {
    const change = await tx.mandateChange.findFirst({
      where: { id, participation: { eventId } },
      include: { participation: { include: { person: true } } },
    })
    if (!change) return refuse({ code: "no_such_entry" })
    await tx.mandateChange.delete({ where: { id } })
    const subject = { kind: "participation", id: change.participationId, title: change.participation.person.name }
    await writeAudit(tx, actor, {
      eventId,
      action: "mandate.delete",
      subject,
      before: { cause: change.cause, time: change.at.toISOString(), reason: change.basis },
    })
    return accept(null)
  })
