import { isDayAndTime } from "@/lib/core/events/rules/lead-time"
import {
  type DetailChecks,
  type DetailHit,
  detailChecks,
  type EventPart,
  hitForAll,
  type NowPart,
} from "@/lib/core/findings/rules/details"
import type { EndedPart } from "@/lib/core/findings/rules/ended"
import { defineChecks } from "@/lib/core/findings/rules/find"
import type { WorkArea } from "@/lib/core/findings/schema/areas"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { resolveNumbers } from "@/lib/core/meetings/rules/resolve"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { beginningWithin, scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { beginsTogether, isPlenary } from "@/lib/core/meetings/schema/kinds"
import type { SaidPart } from "@/lib/core/presence/checks"
import { isHere, UNDATED } from "@/lib/core/presence/rules/is-here"
import { presenceOfPlain } from "@/lib/core/presence/rules/plain"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import { oncePer } from "@/lib/kernel/recent"
import { midnightOf } from "@/lib/kernel/zoned"
import { isOverdue, keyTaskGaps, type TaskForRules } from "./rules/key-tasks"
import { dueOf } from "./rules/order"
import { type OwnersPart, ownerNameIn } from "./rules/owner-name"
import { hasLapsed, isCalledOff, isUnaccepted, KEY_TASK_AREAS } from "./rules/task"
import type { CheckedTask, TaskRecord } from "./schema"

type TaskPart = { plan: { meetings: readonly MeetingPlan[] }; tasks: readonly TaskForRules[] }

/** False for a deadline in working days, whose time of day nobody has chosen. */
const hasOwnTime = (task: TaskRecord): boolean => task.leadDays === null || isDayAndTime(task)

/** Key tasks of scheduled meetings that are missing or have no owner. */
export const taskChecks = defineChecks({
  noun: "tasks",
  needs: ["plan", "tasks"],
  words: "tasks",
  checks: {
    task_without_owner: { severity: "blocksPublishing", mendedAt: "tasks" },
  },
  find: ({ plan, tasks }: TaskPart) => {
    const timed = new Map(plan.meetings.filter(({ from }) => from !== null).map((meeting) => [meeting.id, meeting]))
    const meetings = [...timed.values()].map((meeting) => ({ ...meeting, startsAt: null }))
    return keyTaskGaps(meetings, tasks).map(({ meetingId, meetingTitle, kind, missing }) => ({
      code: "task_without_owner" as const,
      key: `task_without_owner:${meetingId}:${kind}`,
      meetingIds: [meetingId],
      area: KEY_TASK_AREAS[kind],
      at: timed.get(meetingId)?.from ?? null,
      sentence: {
        key: "findings.task_without_owner",
        values: { meeting: meetingTitle, task: { word: `kinds.${kind}` }, missing: missing ? "yes" : "no" },
      },
    }))
  },
})

type Part = PlanPart &
  SaidPart &
  EventPart &
  NowPart &
  EndedPart &
  OwnersPart & { readonly work: readonly CheckedTask[] }
/** An unfinished task of a meeting that takes place, or of the event. `due` is in minutes since the epoch. */
type Open = { readonly task: CheckedTask; readonly meeting: MeetingPlan | undefined; readonly due: number | null }

const openIn = oncePer(({ plan, work, closedIds = [], endedIds = closedIds }: Part): Open[] => {
  const meetings = new Map(plan.meetings.map((meeting) => [meeting.id, meeting]))
  const all = work.map((task) => ({
    task,
    meeting: meetings.get(task.meetingId ?? ""),
    due: dueOf(task),
  }))
  return all.filter(
    ({ task, meeting }) => task.status !== "DONE" && !isCalledOff(task, meeting) && !hasLapsed(task, endedIds),
  )
})

/** Whether somebody is on leave when a task is due. */
const awayIn = oncePer((plan: Part["plan"]) => {
  const presence = presenceOfPlain(plan.said ?? [])
  return (id: string | null, { task: { meetingId }, due }: Open): boolean => {
    const startsAt = due === null ? UNDATED : fromMinutes(due)
    return id !== null && !isHere(presence, id, meetingId ? { meetingId, startsAt } : startsAt)
  }
})

/** Offers the tasks to their backup, if they all have the same one and that one is there. */
function toBackup(own: readonly Open[], part: Part): DetailHit {
  const { ownerId = null, backupId = null } = own[0]?.task ?? {}
  if (!backupId || own.some((open) => open.task.backupId !== backupId || awayIn(part.plan)(backupId, open))) return {}
  return {
    evidence: { before: "", wrong: ownerNameIn(part, ownerId), right: ownerNameIn(part, backupId), after: "" },
    mend: { kind: "owner", taskIds: own.map(({ task }) => task.id), ownerId: backupId },
  }
}

/** One case for each owner's tasks in one cell of the board, with what is offered for them. */
const tasksThat =
  (test: (part: Part) => (open: Open) => boolean, offer?: typeof toBackup) =>
  (part: Part): DetailHit[] =>
    [
      ...groupedBy(
        openIn(part).filter(test(part)),
        ({ task }) => `${task.meetingId} ${task.area} ${task.ownerId}`,
      ).values(),
    ].flatMap((own) => {
      const {
        task: { area, ownerId },
        meeting,
      } = own[0] as Open
      return hitForAll(
        own.map(({ task }) => task.title),
        {
          ...offer?.(own, part),
          outlastsClose: true,
          meeting,
          area,
          ownerId: ownerId ?? undefined,
          values: { owner: ownerNameIn(part, ownerId) },
        },
        own.map(({ task }) => task.id + task.dueAt),
      )
    })

/** The meetings of each member of the staff, by participation id. Meals keep nobody from a task. */
const engagements = oncePer((plan: Part["plan"]) => {
  const roster = indexRoster(plan.participants)
  const pairs = scheduledOf(plan.meetings)
    .filter(({ kind }) => beginsTogether(kind))
    .flatMap((meeting) =>
      [...resolveNumbers(meeting.scopes, roster).filter((number) => roster.people[number]?.category === "STAFF")].map(
        (number) => ({ id: roster.people[number]?.id, meeting }),
      ),
    )
  return groupedBy(pairs, ({ id }) => id)
})

/** What a plenary needs besides its key tasks. */
const NEEDED_AREAS: readonly WorkArea[] = ["equipment", "checkIn", "logistics", "security"]
const red = { severity: "blocksGate", mendedAt: "tasks" } as const
const amber = { severity: "warning", mendedAt: "tasks" } as const

const ofOwnerAndDeadline: DetailChecks<Part> = {
  task_unassigned: {
    ...red,
    find: tasksThat(
      () =>
        ({ task, meeting }) =>
          !task.ownerId && !(task.kind !== "OTHER" && meeting && isPlenary(meeting)),
    ),
  },
  task_owner_away: {
    ...red,
    find: tasksThat(
      ({ plan }) =>
        (open) =>
          awayIn(plan)(open.task.ownerId, open),
      toBackup,
    ),
  },
  task_owner_busy: {
    ...amber,
    // What is counted in days can be done at any time before.
    find: tasksThat(
      ({ plan }) =>
        ({ task, due, meeting }) =>
          due !== null &&
          hasOwnTime(task) &&
          (engagements(plan).get(task.ownerId ?? "") ?? []).some(
            ({ meeting: other }) => other.from < due && due < other.to && other.roomId !== meeting?.roomId,
          ),
    ),
  },
  task_without_due: {
    ...amber,
    find: tasksThat(
      () =>
        ({ due }) =>
          due === null,
    ),
  },
  task_due_too_late: {
    ...red,
    find: tasksThat(
      () =>
        ({ task, due, meeting }) =>
          task.stage === "before" && due !== null && due > (meeting?.from ?? due),
    ),
  },
  task_overdue: {
    ...red,
    find: tasksThat(({ now }) => {
      const moment = fromMinutes(now)
      return ({ task }) => isOverdue(task, moment)
    }),
  },
  task_unaccepted: {
    ...amber,
    find: tasksThat(({ now, event }) => {
      const today = midnightOf(fromMinutes(now), event.zone)
      return ({ task }) => isUnaccepted(task, today)
    }),
  },
}

const ofPlanning: DetailChecks<Part> = {
  task_before_its_turn: {
    ...amber,
    find(part) {
      const waiting = part.work.filter(({ afterIds }) => afterIds.length > 0)
      const open = new Map(openIn(part).map(({ task }) => [task.id, task]))
      return waiting.flatMap(({ id, afterIds, status, dueAt, title, area, ownerId, meetingId }) => {
        const waited = afterIds
          .flatMap((before) => open.get(before) ?? [])
          .filter((before) => status === "DONE" || (open.has(id) && dueAt && before.dueAt && before.dueAt > dueAt))
        if (waited.length === 0) return []
        const meeting = part.plan.meetings.find((candidate) => candidate.id === meetingId)
        return hitForAll(
          waited.map((before) => before.title),
          {
            meeting,
            area,
            ownerId: ownerId ?? undefined,
            also: id + dueAt,
            values: { title, done: String(status === "DONE") },
          },
        )
      })
    },
  },
  task_without_backup: {
    ...amber,
    find: tasksThat(
      () =>
        ({ task }) =>
          task.priority === 1 && task.ownerId !== null && task.backupId === null,
    ),
  },
  too_many_at_once: {
    ...amber,
    area: "people",
    find(part) {
      const most = part.event.settings.limits.tasksPerHour
      const timed = openIn(part).filter(({ task, due }) => most > 0 && task.ownerId && hasOwnTime(task) && due !== null)
      return [...groupedBy(timed, ({ task }) => task.ownerId ?? "")].flatMap(([ownerId, own]) => {
        const times = own.map(({ due }) => due ?? 0).sort((a, b) => a - b)
        const from = times.find((time, at) => (times[at + most] ?? Number.POSITIVE_INFINITY) < time + 60)
        return from === undefined
          ? []
          : {
              ownerId,
              values: {
                owner: ownerNameIn(part, ownerId),
                from: { dayAndTime: from },
                count: times.filter((time) => time >= from && time < from + 60).length,
              },
            }
      })
    },
  },
  area_without_task: {
    ...amber,
    find({ plan, work, now, event }) {
      return beginningWithin(7, plan.meetings, now, event.zone)
        .filter(isPlenary)
        .flatMap((meeting) =>
          NEEDED_AREAS.filter((area) => !work.some((task) => task.meetingId === meeting.id && task.area === area)).map(
            (area) => ({
              meeting,
              area,
              values: { area },
            }),
          ),
        )
    },
  },
}

export const workChecks = detailChecks<Part>("tasks", ["plan", "event", "now", "work"], {
  ...ofOwnerAndDeadline,
  ...ofPlanning,
})
