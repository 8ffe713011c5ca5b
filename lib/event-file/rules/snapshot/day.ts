import type { DayFacts } from "@/lib/attendance/checks"
import { leaveFromDuty, shiftOfRow } from "@/lib/duty/rules/stored"
import type { DutyFacts } from "@/lib/duty/schema"
import type { EventHead } from "@/lib/events/schema"
import type { TroubleFacts } from "@/lib/incidents/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import type { OfficeSettings } from "@/lib/office/schema"
import type { Presence } from "@/lib/presence/rules/at-meeting"
import type { FileTables } from "../../schema/tables"
import { byId, dated, millisecondsOf, rowAt, sortedBy } from "./rows"

/** What the checks of attendance read. */
export function dayIn({ MandateChange, Participation, Register }: FileTables): DayFacts {
  const places = byId(Participation)
  return {
    mandates: sortedBy(MandateChange, ({ at }) => [millisecondsOf(at)])
      .filter(({ participationId }) => rowAt(places, participationId).category === "DEPUTY")
      .map((row) => dated(row, "at")),
    open: Register.flatMap(({ meetingId, endedAt }) => (endedAt === null ? meetingId : [])),
  }
}

/** The roster. A file knows nothing of shifts in other events. */
export function dutyIn(
  tables: FileTables,
  event: EventHead,
  { ownDays }: OfficeSettings,
  presence: Presence,
): DutyFacts {
  const shifts = sortedBy(tables.DutyShift, ({ startsAt, role }) => [millisecondsOf(startsAt), role]).map(
    ({ eventId: _, ...row }) =>
      shiftOfRow({ ...dated(row, "startsAt", "endsAt", "takenAt"), revision: 0 }, { zone: event.zone, ownDays }),
  )
  const members = sortedBy(tables.DutyMember, ({ participationId }) => [participationId]).map(
    ({ participationId: id, role, since }) => ({ id, role, since: since === null ? null : toMinutes(new Date(since)) }),
  )
  const ids = new Set([...members.map(({ id }) => id), ...shifts.flatMap(({ holderId }) => holderId ?? [])])
  const leave = sortedBy(tables.DutyLeave, ({ startsAt }) => [millisecondsOf(startsAt)])
    .filter(({ participationId }) => ids.has(participationId))
    .map((row) => dated(row, "startsAt", "endsAt"))
  return {
    shifts,
    elsewhere: [],
    members,
    leave: leaveFromDuty(leave, [...ids], event, presence),
    restMinutes: event.settings.limits.dutyRestHours * 60,
  }
}

/** The contingency plans, and the incidents, newest first. */
export function troubleIn({ ContingencyPlan, Incident, IncidentEntry }: FileTables): TroubleFacts {
  const entries = groupedBy(
    sortedBy(IncidentEntry, ({ at, id }) => [millisecondsOf(at), id]).map(({ photo: _, at, ...entry }) => ({
      ...entry,
      at: toMinutes(new Date(at)),
    })),
    ({ incidentId }) => incidentId,
  )
  return {
    plans: sortedBy(ContingencyPlan, ({ id }) => [id]),
    incidents: sortedBy(Incident, ({ id }) => [id])
      .reverse()
      .map((incident) => ({ ...incident, entries: entries.get(incident.id) ?? [] })),
  }
}
