import type { Say } from "next-intl"
import type { WorkArea } from "@/lib/core/findings/schema/areas"
import type { TaskRecord } from "@/lib/session/tasks/schema"
import { LESSON_LIMITS, type Proposed } from "../schema"

/** Working days before the next event, where nothing says more. */
export const USUAL_LEAD = 3
const DAY_MS = 86_400_000

export type Happened = {
  /** Milliseconds. */
  readonly now: number
  readonly incidents: readonly { id: string; title: string; place: string }[]
  /** Without those of cancelled meetings, and those that an incident or a late change raised. */
  readonly tasks: readonly Pick<TaskRecord, "id" | "title" | "area" | "proof" | "dueAt" | "doneAt" | "leadDays">[]
  readonly addedIds: ReadonlySet<string>
  /** `about`: the finding in words. */
  readonly waivers: readonly { key: string; about: string; area: WorkArea; reason: string }[]
}

/** Cuts between characters, to a length in the units that forms count. */
const cut = (text: string, most: number): string => text.slice(0, most).replace(/[\ud800-\udbff]$/, "")

/** Days, rounded up, by which a task was finished late or is overdue. */
const daysLate = ({ dueAt, doneAt }: Happened["tasks"][number], now: number): number =>
  dueAt ? Math.max(0, Math.ceil(((doneAt ? Date.parse(doneAt) : now) - Date.parse(dueAt)) / DAY_MS)) : 0

/** What an event may teach the next, each with a first wording. A task that was added by hand and late is listed once, as added. */
export function proposeLessons({ now, incidents, tasks, addedIds, waivers }: Happened, t: Say<"lessons">): Proposed[] {
  const usual = { form: "check", leadDays: USUAL_LEAD } as const
  const ofTasks = tasks.flatMap((task): Proposed[] => {
    const { id: key, title, area, proof, doneAt } = task
    const lead = Math.max(task.leadDays ?? USUAL_LEAD, 1)
    const days = daysLate(task, now)
    const lateness = t(doneAt ? "causes.late" : "causes.unfinished", { title, days })
    const form = proof === "words" ? "task" : "check"
    if (addedIds.has(key))
      return [
        {
          source: "added",
          key,
          area,
          form,
          leadDays: lead,
          text: title,
          cause: days > 0 ? lateness : t("causes.added", { title }),
        },
      ]
    const text = t("texts.late", { title })
    return days > 0 ? [{ source: "late", key, area, form: "check", leadDays: lead + 2, text, cause: lateness }] : []
  })
  const all: Proposed[] = [
    ...incidents.map(
      ({ id: key, title, place }): Proposed => ({
        ...usual,
        source: "incident",
        key,
        area: "security",
        text: t("texts.incident", { title }),
        cause: [title, place].filter(Boolean).join(" · "),
      }),
    ),
    ...ofTasks,
    ...waivers.map(
      ({ key, about, area, reason }): Proposed => ({
        ...usual,
        source: "waived",
        key,
        area,
        text: t("texts.waived", { about }),
        cause: t("causes.waived", { about, reason }),
      }),
    ),
  ]
  return all.map((lesson) => ({
    ...lesson,
    text: cut(lesson.text, LESSON_LIMITS.text),
    cause: cut(lesson.cause, LESSON_LIMITS.cause),
    leadDays: Math.min(lesson.leadDays, LESSON_LIMITS.leadDays),
  }))
}
