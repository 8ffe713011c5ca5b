import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { type MeetingAnchor, meetingAnchors } from "@/lib/core/meetings/rules/time-anchors"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { beginsTogether, isMeetingKind, isPlenary, kindFromWords, usualWord } from "@/lib/core/meetings/schema/kinds"
import type { OfficeSettings } from "@/lib/core/office/schema"
import { listed, withRemark } from "@/lib/kernel/listed"
import { usesChineseScript } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { pick } from "@/lib/kernel/pick"
import type { Sentence } from "@/lib/kernel/sentence"
import { sortedBy } from "@/lib/kernel/tables/rows"
import { phraseOf } from "@/lib/kernel/when/find"
import type { TaskRecord } from "../schema"
import { isOverdue } from "./key-tasks"
import { meetingsNamedBy } from "./line-deadline"
import { blankTask } from "./task"
import { type TemplateItem, templateWords } from "./template-table"
import { type Deadline, deadlinesOf } from "./written-deadline"

type Ground = {
  readonly event: EventHead
  readonly ownDays: OfficeSettings["ownDays"]
  readonly kindNames?: OfficeSettings["kindNames"]
  readonly meetings: readonly MeetingPlan[]
  /** Everything is for this meeting; null = for the event and the meetings that each item names. */
  readonly only: MeetingPlan | null
  readonly existing: readonly TaskRecord[]
  readonly now: Date
  /** Limits the result to the tasks with these identities. */
  readonly wanted?: ReadonlySet<string>
  readonly makeId: () => string
}

/** The most tasks that a template gives unless all are asked for. */
const ESSENTIAL_TASKS = 25

const identity = (meetingId: string | null, { kind, title }: Pick<TaskRecord, "kind" | "title">): string =>
  `${meetingId} ${kind === "OTHER" ? title : kind}`

function scopeName(scope: string): string {
  if (scope === "meeting") return templateWords().meeting
  return !usesChineseScript(officeLocale()) && isMeetingKind(scope)
    ? scope.toLowerCase().replaceAll("_", " ")
    : usualWord(scope)
}

function meetingsOfScope(scope: string, { meetings, only, kindNames = {} }: Ground): (MeetingPlan | null)[] {
  const fits = (meeting: MeetingPlan): boolean =>
    scope === "PLENARY"
      ? isPlenary(meeting)
      : kindFromWords(meeting.kind) === kindFromWords(scope) || kindNames[meeting.kind] === scope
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

/** The deadline of an item for each meeting, read as the task line reads it. Undefined while there is no time to count from. */
function deadlineOf({ due: words }: TemplateItem, anchors: readonly MeetingAnchor[], context: Ground) {
  const phrase = phraseOf(words, { anchors })
  const [named] = phrase ? meetingsNamedBy(phrase, anchors) : []
  return (meetingId: string | null): Deadline | undefined =>
    phrase
      ? deadlinesOf({ phrase, words }, { meetingId, countedFrom: named ?? meetingId, now: context.now }, context).find(
          ({ dueAt }) => dueAt,
        )
      : undefined
}

/**
 * The tasks of a template that the event lacks, scheduled back from their meetings. Meetings without a time get none, rows
 * for a kind of meeting that the event lacks give none, and deadlines that have passed stay as they are; `notes` names all three.
 * Applying it again adds only what is missing.
 */
export function tasksOfTemplate(
  items: readonly TemplateItem[],
  context: Ground,
): { tasks: TaskRecord[]; notes: Sentence[] } {
  const known = new Map(context.existing.map((task) => [identity(task.meetingId, task), task]))
  const fresh = new Map<TaskRecord, TemplateItem>()
  const smallMeeting = isSmallMeeting(context.event) ? context.meetings[0] : undefined
  const untimed = new Set<string>()
  const unused = new Set<string>()
  const years = new Set<number>()
  const anchors = meetingAnchors(context.meetings)
  for (const [position, item] of items.entries()) {
    const found = item.scopes.map((scope) => meetingsOfScope(scope, context))
    const lacking = item.scopes.filter(
      (scope, at) => found[at]?.length === 0 && !(isMeetingKind(scope) && found.flat().length > 0),
    )
    if (lacking.length > 0 && !context.only)
      unused.add(withRemark(item.title, listed(lacking.map(scopeName), officeLocale()), officeLocale()))
    const deadlineFor = deadlineOf(item, anchors, context)
    for (const meeting of found.flat()) {
      const meetingId = (meeting ?? smallMeeting)?.id ?? null
      const deadline = deadlineFor(meetingId)
      if (!deadline) untimed.add((meeting ?? item).title)
      if (!deadline || known.has(identity(meetingId, item))) continue
      if (context.wanted && !context.wanted.has(identity(meetingId, item))) continue
      const task = {
        ...blankTask(context.makeId(), item.kind),
        ...pick(item, ["area", "title", "standard", "proof", "priority"]),
        ...pick(deadline, ["stage", "leadDays", "leadMinutes", "dueAt"]),
        startsAt: deadline.startsAt ?? null,
        meetingId,
        position,
      }
      for (const year of deadline.provisionalYears) years.add(year)
      known.set(identity(meetingId, item), task)
      fresh.set(task, item)
    }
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
    unused: [...unused],
    provisional: [...years].sort().map(String),
    passed: [...new Set(tasks.filter((task) => isOverdue(task, context.now)).map(({ title }) => title))],
  }
  return {
    tasks,
    notes: Object.entries(named).flatMap(([key, list]) =>
      list.length > 0 ? { key: `template.${key}`, values: { names: { list } } } : [],
    ),
  }
}

/**
 * `tasksOfTemplate` for the essential tasks only: key tasks, then by priority, with staffed areas and the whole event first.
 * Tasks that the event already has count towards the limit, so applying it again adds nothing.
 */
export function essentialTasksOfTemplate(
  items: readonly TemplateItem[],
  context: Ground,
  staffedAreas: readonly string[],
): ReturnType<typeof tasksOfTemplate> {
  const key = (task: TaskRecord): string => identity(task.meetingId, task)
  const existing = new Set(context.existing.map(key))
  const ranked = sortedBy(tasksOfTemplate(items, { ...context, existing: [] }).tasks, (task) => [
    Number(task.kind === "OTHER"),
    task.priority,
    Number(!staffedAreas.includes(task.area)),
    Number(task.meetingId !== null),
    task.position,
  ]).map(key)
  const { tasks, notes } = tasksOfTemplate(items, { ...context, wanted: new Set(ranked.slice(0, ESSENTIAL_TASKS)) })
  const count = ranked.slice(ESSENTIAL_TASKS).filter((id) => !existing.has(id)).length
  return { tasks, notes: count > 0 ? [{ key: "template.further", values: { count } }, ...notes] : notes }
}
