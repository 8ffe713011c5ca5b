import type { EventHead } from "@/lib/core/events/schema"
import type { WorkArea } from "@/lib/core/findings/schema/areas"
import { meetingStates } from "@/lib/core/meeting-state/queries"
import { closedAt } from "@/lib/core/meeting-state/rules"
import type { Locale } from "@/lib/kernel/locale"
import { messageOfData } from "@/lib/kernel/sentence"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { taskRecords } from "@/lib/session/tasks/queries/tasks"
import { typedDuesOf } from "@/lib/session/tasks/queries/typed-dues"
import { type Happened, proposeLessons } from "../rules/propose"
import { type Lesson, type LessonName, lessonFields, lessonName } from "../schema"

export type Moment = { readonly now: Date; readonly locale: Locale }

export const isSameLesson = (a: LessonName, b: LessonName): boolean => a.source === b.source && a.key === b.key

/** A finding in words. */
export type WordedFinding = { readonly key: string; readonly about: string; readonly area: WorkArea }

/** Many findings end with their meeting. Such a waiver is named by its check, whose code begins its key. */
async function waiversOf(
  tx: Tx,
  eventId: string,
  findings: readonly WordedFinding[],
  locale: Locale,
): Promise<Happened["waivers"]> {
  const waivers = await tx.waiver.findMany({ where: { eventId }, orderBy: { createdAt: "asc" } })
  const t = wordsFor(locale, "findings")
  return waivers.map(({ findingKey: key, reason }) => {
    const finding = findings.find((found) => found.key === key)
    if (finding) return { ...finding, reason }
    const title = `titles.${/^\w+/.exec(key)?.[0]}`
    const about = t.has(title) ? messageOfData(t, title) : wordsFor(locale, "lessons")("sources.waived")
    return { key, reason, area: "logistics", about }
  })
}

/** The lessons that somebody has decided on. */
export async function decidedLessons(eventId: string, tx: Tx = db()): Promise<Lesson[]> {
  const rows = await tx.lesson.findMany({ where: { eventId }, orderBy: { id: "asc" } })
  const tasks = await tx.task.findMany({
    where: { id: { in: rows.map(({ taskId }) => taskId) } },
    select: { id: true, event: { select: { id: true, title: true } } },
  })
  return rows.map((row) => ({
    ...lessonName.parse(row),
    ...lessonFields.parse(row),
    cause: row.cause,
    state: row.kept ? "kept" : "dropped",
    carriedTo: tasks.find(({ id }) => id === row.taskId)?.event ?? null,
  }))
}

/** All lessons of an event. Each keeps its place when it is decided. `findings` word the waivers, and are not needed for counting. Callers check permissions. */
export async function lessonsOf(
  event: EventHead,
  { now, locale }: Moment,
  findings: readonly WordedFinding[] = [],
  tx: Tx = db(),
): Promise<Lesson[]> {
  const eventId = event.id
  const [decided, incidents, tasks, typed, cancelled, oneOff, waivers, stateOf] = await Promise.all([
    decidedLessons(eventId, tx),
    tx.incident.findMany({ where: { eventId }, orderBy: { id: "asc" } }),
    taskRecords(eventId, tx),
    typedDuesOf(eventId, tx),
    tx.meeting.findMany({ where: { eventId, cancelledAt: { not: null } }, select: { id: true } }),
    tx.task.findMany({ where: { eventId, oneOff: true }, select: { id: true } }),
    waiversOf(tx, eventId, findings, locale),
    meetingStates({ eventId }, tx),
  ])
  const live = tasks.filter(
    (task) => !cancelled.some(({ id }) => id === task.meetingId) && !oneOff.some(({ id }) => id === task.id),
  )
  const timed = live.map((task) => {
    const lapsedAt = task.stage === "after" ? null : closedAt(stateOf(task.meetingId ?? ""))
    return { ...task, lateUntil: Math.min(Date.parse(task.doneAt ?? now.toISOString()), lapsedAt ?? Infinity) }
  })
  const happened = { incidents, tasks: timed, addedIds: new Set(typed.keys()), waivers }
  const proposed = proposeLessons(happened, wordsFor(locale, "lessons"))
  return [
    ...proposed.map(
      (lesson): Lesson =>
        decided.find((own) => isSameLesson(own, lesson)) ?? { ...lesson, state: "open", carriedTo: null },
    ),
    ...decided.filter((own) => own.state === "kept" && !proposed.some((lesson) => isSameLesson(own, lesson))),
  ]
}
