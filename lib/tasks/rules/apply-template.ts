import { leadDeadline } from "@/lib/events/rules/lead-time"
import type { EventHead } from "@/lib/events/schema"
import { pick } from "@/lib/kernel/pick"
import type { Sentence } from "@/lib/kernel/sentence"
import type { MeetingPlan } from "@/lib/meetings/schema"
import { beginsTogether, isPlenary } from "@/lib/meetings/schema/kinds"
import type { OfficeSettings } from "@/lib/office/schema"
import type { TaskRecord } from "../schema"
import { isOverdue } from "./key-tasks"
import { blankTask } from "./task"
import type { TemplateItem } from "./template-table"

type Ground = {
  readonly event: EventHead
  readonly ownDays: OfficeSettings["ownDays"]
  readonly meetings: readonly MeetingPlan[]
  /** Everything is for this meeting; null = for the event and the meetings that each item names. */
  readonly only: MeetingPlan | null
  readonly existing: readonly TaskRecord[]
  readonly now: Date
  readonly makeId: () => string
}

function meetingsFor({ scope }: TemplateItem, { meetings, only }: Ground): (MeetingPlan | null)[] {
  const fits = (meeting: MeetingPlan): boolean => (scope === "PLENARY" ? isPlenary(meeting) : meeting.kind === scope)
  if (only) return scope === "event" || scope === "meeting" || fits(only) ? [only] : []
  if (scope === "event") return [null]
  return meetings.filter(
    (meeting) =>
      !meeting.cancelled &&
      (scope === "meeting"
        ? meeting.parentId === null && meeting.scopes.length > 0 && beginsTogether(meeting.kind)
        : fits(meeting)),
  )
}

/**
 * The tasks of a template that the event lacks, scheduled back from their meetings. Meetings without a time get none, and
 * deadlines that have passed stay as they are; `notes` names both. Applying it again adds only what is missing.
 */
export function tasksOfTemplate(
  items: readonly TemplateItem[],
  ground: Ground,
): { tasks: TaskRecord[]; notes: Sentence[] } {
  const identity = (meetingId: string | null, { kind, title }: Pick<TaskRecord, "kind" | "title">) =>
    `${meetingId} ${kind === "OTHER" ? title : kind}`
  const known = new Map(ground.existing.map((task) => [identity(task.meetingId, task), task]))
  const fresh = new Map<TaskRecord, TemplateItem>()
  const untimed = new Set<string>()
  for (const [position, item] of items.entries())
    for (const meeting of meetingsFor(item, ground)) {
      const meetingId = meeting?.id ?? null
      const deadline = leadDeadline({ ...item, meetingId }, ground)
      if (!deadline) untimed.add((meeting ?? item).title)
      if (!deadline || known.has(identity(meetingId, item))) continue
      const fields = pick(item, ["area", "title", "standard", "stage", "leadDays", "leadMinutes", "proof", "priority"])
      const task = {
        ...blankTask(ground.makeId(), item.kind),
        ...fields,
        meetingId,
        position,
        dueAt: deadline.toISOString(),
      }
      known.set(identity(meetingId, item), task)
      fresh.set(task, item)
    }
  for (const [task, { afterIds }] of fresh) {
    const earlier = items.filter(({ id }) => afterIds.includes(id))
    task.afterIds = earlier.flatMap(
      (item) => (known.get(identity(task.meetingId, item)) ?? known.get(identity(null, item)))?.id ?? [],
    )
  }
  const tasks = [...fresh.keys()]
  const named = {
    untimed: [...untimed],
    passed: [...new Set(tasks.filter((task) => isOverdue(task, ground.now)).map(({ title }) => title))],
  }
  return {
    tasks,
    notes: Object.entries(named).flatMap(([key, list]) =>
      list.length > 0 ? { key: `template.${key}`, values: { names: { list } } } : [],
    ),
  }
}
