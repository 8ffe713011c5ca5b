import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, interval, overlaps, toMinutes } from "@/lib/kernel/interval"
import { accept, refuse } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { instantOf, instantOfField, stampOf } from "@/lib/kernel/zoned"
import { checkTaskPeople } from "@/lib/session/tasks/store/write"
import { dutyCalendar } from "../queries"
import { NEW_SHIFT, proposeRoster, repairRoster } from "../rules/propose"
import { blankShift, slotOf } from "../rules/slots"
import {
  type adoptRosterInput,
  DUTY_ROLES,
  type dutyLeaveInput,
  type dutyMembersInput,
  type endDutyLeaveInput,
  type saveShiftInput,
} from "../schema"
import { dutyRecord, inRoster, writeShifts } from "./write"
/** Sets who takes turns in which role. Shifts stay as they are. Refusals: duty_in_both_roles, no_such_person. */
export const setDutyMembers = (actor: Actor, input: z.output<typeof dutyMembersInput>, now: Date) =>
  inRoster("planners", actor, input.eventId, now, async (open) => {
    const { tx } = open
    if (input.leader.some((id) => input.staff.includes(id))) return refuse({ code: "duty_in_both_roles" })
    const known = await checkTaskPeople(tx, input.eventId, [...input.leader, ...input.staff])
    if (!known.ok) return known
    await tx.dutyMember.deleteMany({
      where: {
        participation: { eventId: input.eventId },
        OR: DUTY_ROLES.map((role) => ({ role, participationId: { notIn: input[role] } })),
      },
    })
    const data = DUTY_ROLES.flatMap((role) => input[role].map((participationId) => ({ role, participationId })))
    await tx.dutyMember.createMany({ data, skipDuplicates: true })
    await writeAudit(tx, actor, {
      ...dutyRecord(open, "duty.members"),
      before: { people: open.facts.members.length },
      after: { people: data.length, _unlisted: true },
    })
    return accept(null)
  })

/** Makes the proposal that was seen the roster. Refuses changed_meanwhile, and as `proposeRoster`. */
export const adoptRoster = (actor: Actor, input: z.output<typeof adoptRosterInput>, now: Date) =>
  inRoster("planners", actor, input.eventId, now, async (open) => {
    const proposal = proposeRoster(open.facts, input, await dutyCalendar(open.event, open.tx), toMinutes(now))
    if (!proposal.ok) return proposal
    if (proposal.value.seen !== input.seen) return refuse({ code: "changed_meanwhile" })
    for (const [since, members] of groupedBy(proposal.value.after.members, (member) => member.since))
      await open.tx.dutyMember.updateMany({
        where: { participationId: { in: members.map(({ id }) => id) } },
        data: { since: fromMinutes(since ?? 0) },
      })
    await writeAudit(open.tx, actor, {
      ...dutyRecord(open, "duty.arrange"),
      after: { startsOn: input.from, endsOn: input.to },
    })
    return writeShifts(open, "duty.assign", proposal.value)
  })

/**
 * Adds, changes or removes a shift by hand. A broken rule becomes a finding. Of a shift that was taken over only the end can
 * change. Refusals: changed_meanwhile, shift_taken, bad_time, ends_before_start, shift_overlaps, no_such_person.
 */
export const saveShift = (
  actor: Actor,
  { eventId, shiftId, role, holderId, ...input }: z.output<typeof saveShiftInput>,
  now: Date,
) =>
  inRoster("planners", actor, eventId, now, async (open) => {
    const { tx, event, facts } = open
    const before = facts.shifts.find(({ id }) => id === shiftId)
    if (shiftId && (before?.role !== role || (await isOutdated(tx, { id: shiftId }, before.revision, input.revision))))
      return refuse({ code: "changed_meanwhile" })
    const from = instantOfField(input.from, event.zone)
    const to = instantOfField(input.to, event.zone)
    if (!from || !to) return refuse({ code: "bad_time" })
    const span = interval(toMinutes(from), toMinutes(to))
    if (!span) return refuse({ code: "ends_before_start" })
    if (before?.takenAt && (input.remove || before.holderId !== holderId || before.from !== span.from))
      return refuse({ code: "shift_taken" })
    if (before && input.remove) return writeShifts(open, "duty.delete", { put: [], drop: [before] })
    const other = facts.shifts.find((shift) => shift !== before && shift.role === role && overlaps(shift, span))
    if (other)
      return refuse({
        code: "shift_overlaps",
        from: stampOf(fromMinutes(other.from), event.zone),
        until: stampOf(fromMinutes(other.to), event.zone),
      })
    const known = await checkTaskPeople(tx, eventId, holderId ? [holderId] : [])
    if (!known.ok) return known
    const swapped = before?.swapped === true && before.holderId === holderId
    const slot = slotOf(span, await dutyCalendar(event, tx))
    return writeShifts(open, "duty.assign", {
      put: [{ ...(before ?? blankShift(NEW_SHIFT, role, slot)), ...slot, plannedAs: slot.day, holderId, swapped }],
    })
  })

/** Enters leave or illness for whole days, and repairs the roster (`repairRoster`). Refusals: ends_before_start, no_such_person. */
export const enterDutyLeave = (
  actor: Actor,
  { eventId, participationId, from, to }: z.output<typeof dutyLeaveInput>,
  now: Date,
) =>
  inRoster("planners", actor, eventId, now, async (open) => {
    const { tx, event, facts } = open
    const startsAt = instantOf(from, "00:00", event.zone)
    const endsAt = instantOf(dayAfter(to, 1), "00:00", event.zone)
    if (!startsAt || !endsAt || endsAt <= startsAt) return refuse({ code: "ends_before_start" })
    const known = await checkTaskPeople(tx, eventId, [participationId])
    if (!known.ok) return known
    const { id } = await tx.dutyLeave.create({ data: { participationId, startsAt, endsAt } })
    await writeAudit(tx, actor, {
      ...dutyRecord(open, "duty.leave"),
      after: { ownerId: participationId, startsOn: from, endsOn: to },
    })
    const leave = [...facts.leave, { id, participationId, from: toMinutes(startsAt), to: toMinutes(endsAt) }]
    return writeShifts(open, "duty.assign", { put: repairRoster({ ...facts, leave }, participationId, toMinutes(now)) })
  })

/** Withdraws leave. Shifts that were given to others stay with them. Refuses changed_meanwhile. */
export const endDutyLeave = (actor: Actor, { eventId, leaveId }: z.output<typeof endDutyLeaveInput>, now: Date) =>
  inRoster("planners", actor, eventId, now, async (open) => {
    const leave = open.facts.leave.find(({ id }) => id === leaveId)
    if (!leave) return refuse({ code: "changed_meanwhile" })
    await open.tx.dutyLeave.delete({ where: { id: leaveId } })
    await writeAudit(open.tx, actor, {
      ...dutyRecord(open, "duty.leave_end"),
      before: { ownerId: leave.participationId },
    })
    return accept(null)
  })
