import type { Arrangement } from "@/lib/core/contracts/arrangement"
import type { PersonLine } from "@/lib/core/contracts/person-lines"
import type { EventHead } from "@/lib/core/events/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import type { TaskState } from "./announced"

/** `isFreed`: it waited for the end of a meeting that is closed. */
type OwnTask = TaskState & {
  readonly start: number | null
  readonly due: number | null
  readonly isUrgent: boolean
  readonly isFreed: boolean
}

/** Minutes before and after its deadline in which an urgent task stands above all else. */
const PRESSING = 60
/** More tasks than these are only on the person's sheet. */
const LISTED = 20

const minutesOf = (at: string | null): number | null => (at ? toMinutes(new Date(at)) : null)

function toDoLine({ title, start, due, isUrgent, isFreed }: OwnTask, count: number, now: number): PersonLine {
  const late = due !== null && due < now
  const why = late ? "late" : isFreed ? "freed" : "open"
  const span = start !== null && due !== null ? { from: start, to: due } : null
  const dated = span ? "span" : String(due !== null)
  const values = { title, why, more: count - 1, dated, due: span ?? { dayAndTime: due ?? now } }
  return {
    at: isFreed ? Math.min(now, due ?? now) : (start ?? due),
    section: "toDo",
    urgency: isUrgent ? "now" : late ? "late" : "planned",
    sentence: { key: "personLines.task", values },
    path: "/tasks",
  }
}

function scheduleLine({ id, title, start, due, status, assignedAt }: OwnTask, now: number): PersonLine {
  const values = { title, hasStart: String(start !== null), due: { dayAndTime: due ?? now } }
  const seen = String(assignedAt ? Date.parse(assignedAt) : 0)
  return {
    at: start ?? due,
    section: "day",
    urgency: "planned",
    sentence: { key: "personLines.inSchedule", values },
    brief: { key: "personLines.brief", values },
    path: `/tasks#work-${id}`,
    work: { kind: "task", id, isConfirmed: status === "ACCEPTED", seen },
  }
}

/** An urgent task that is due about now comes first, then one that is freed, then the earliest. */
function mostPressingFirst(a: OwnTask, b: OwnTask): number {
  const begin = ({ start, due }: OwnTask): number => start ?? due ?? Number.MAX_SAFE_INTEGER
  const order = Number(b.isUrgent) - Number(a.isUrgent) || Number(b.isFreed) - Number(a.isFreed) || begin(a) - begin(b)
  return order || a.position - b.position
}

/** What a page shows of one owner's tasks: the most pressing as something to do, and those on the event's days among its sessions. */
export function ownTaskLines(
  tasks: readonly TaskState[],
  event: EventHead,
  closedIds: readonly string[],
  now: Date,
): Arrangement[] {
  const minute = toMinutes(now)
  const open = tasks
    .filter(({ isOver, calledOff }) => !isOver && !calledOff)
    .map((task): OwnTask => {
      const due = minutesOf(task.dueAt)
      const isUrgent = task.priority === 1 && due !== null && Math.abs(due - minute) <= PRESSING
      return {
        ...task,
        start: minutesOf(task.startsAt),
        due,
        isUrgent,
        isFreed: closedIds.includes(task.meetingId ?? ""),
      }
    })
    .sort(mostPressingFirst)
  const isAmongSessions = ({ kind, dueAt, due }: OwnTask): boolean => {
    const day = dueAt && (due ?? 0) > minute ? dayOf(new Date(dueAt), event.zone) : ""
    return (event.kind !== "meeting" || kind === "OTHER") && day >= event.startsOn && day <= event.endsOn
  }
  const shown = (key: string, line: PersonLine): Arrangement => ({
    key,
    at: line.at ?? minute,
    sentence: line.sentence,
    line,
  })
  return [
    ...open.slice(0, 1).map((task) => shown("toDo", toDoLine(task, open.length, minute))),
    ...open
      .slice(0, LISTED)
      .filter(isAmongSessions)
      .map((task) => shown(task.id, scheduleLine(task, minute))),
  ]
}
