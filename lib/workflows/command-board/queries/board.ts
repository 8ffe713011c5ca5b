import { mayReadFindings } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { officeDutyUntil } from "@/lib/day/duty/queries/today"
import { dutyNow } from "@/lib/day/duty/rules/on-duty"
import { DUTY_ROLES } from "@/lib/day/duty/schema"
import { incidentCourse } from "@/lib/day/incidents/rules"
import { type Actor, THE_PROGRAM } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { Recent } from "@/lib/kernel/recent"
import { loadIdleTasks } from "@/lib/session/tasks/queries/idle"
import { isOverdue } from "@/lib/session/tasks/rules/key-tasks"
import { ownerNameIn } from "@/lib/session/tasks/rules/owner-name"
import { isCalledOff } from "@/lib/session/tasks/rules/task"
import { readinessIn } from "@/lib/workflows/readiness/queries/readiness"
import { isRed } from "@/lib/workflows/readiness/rules/board"
import type { CommandNews } from "../schema"
import { roomsNow } from "./rooms"

const TASKS_SHOWN = 5

async function readBoard(event: EventHead, now: Date): Promise<CommandNews> {
  const minute = toMinutes(now)
  const [rooms, { snapshot, rows }] = await Promise.all([roomsNow(event, now), readinessIn(event)])
  // An event without shifts of its own is covered by the office's duty.
  const ofOffice = snapshot.duty.shifts.length === 0 ? await officeDutyUntil(THE_PROGRAM, now, minute + 1) : []
  const nameOf = (id: string | null = null): string => ownerNameIn(snapshot, id)
  const meetings = new Map(snapshot.plan.meetings.map((meeting) => [meeting.id, meeting]))
  const { moot } = await loadIdleTasks([event.id], now)
  const overdue = snapshot.work
    .filter((task) => isOverdue(task, now) && !isCalledOff(task, meetings.get(task.meetingId ?? "")))
    .filter((task) => !moot.has(task.id))
    .reverse()
    .sort((a, b) => a.priority - b.priority)
  const row = rows.find(({ meetings }) => (meetings[0]?.from ?? 0) > minute)
  const areas =
    row?.cells
      .filter(({ light }) => light === "red" || light === "amber")
      .map(({ area, light, count, ownerId, findings }) => {
        const causes = findings.filter((finding) => (light === "red" ? isRed(finding) : finding.waived === null))
        const checks = [...new Set(causes.map(({ code }) => code))]
        return { area, count, checks, red: light === "red", owner: nameOf(ownerId) }
      }) ?? []
  return {
    ...rooms,
    now: minute,
    duty: (snapshot.office.areasOff.includes("duty") ? [] : DUTY_ROLES).map((role) => {
      const { held, next, late } = dutyNow(snapshot.duty.shifts, role, minute)
      return {
        role,
        held: nameOf(held?.holderId) || (ofOffice.find((duty) => duty.role === role)?.names[0] ?? ""),
        next: nameOf(next?.holderId),
        nextAt: next?.from ?? null,
        late: late !== undefined,
      }
    }),
    incidents: snapshot.contingencies.incidents.flatMap((incident) => {
      const { began, ended, handled, reported, reportBy } = incidentCourse(incident, minute)
      return ended
        ? []
        : {
            ...pick(incident, ["id", "title", "place"]),
            began,
            handler: handled?.who ?? "",
            reportBy: reported ? null : reportBy,
          }
    }),
    overdue: {
      count: overdue.length,
      first: overdue.slice(0, TASKS_SHOWN).map(({ id, title, ownerId, meetingId }) => ({
        id,
        title: [title, snapshot.plan.meetings.find((meeting) => meeting.id === meetingId)?.title]
          .filter(Boolean)
          .join(" · "),
        owner: nameOf(ownerId),
      })),
    },
    readiness: row?.meetings[0] ? { ...pick(row.meetings[0], ["title", "from"]), id: row.id, areas } : null,
  }
}

/** Milliseconds for which all who look at a board share one reading. */
const SHARED = 400
const kept = new Recent<{ at: number; board: Promise<CommandNews> }>(8)

/** The command board of an event. Null when the actor may not read its findings. */
export async function commandNews(actor: Actor, eventId: string, now: Date): Promise<CommandNews | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadFindings(actor)) return null
  const known = kept.get(eventId)
  return (
    known && Math.abs(now.getTime() - known.at) < SHARED
      ? known
      : kept.set(eventId, { at: now.getTime(), board: readBoard(access.event, now) })
  ).board
}
