import type { Say } from "next-intl"
import type { WorkArea } from "@/lib/core/findings/schema/areas"
import { DAY } from "@/lib/kernel/day-minutes"
import type { TaskRecord } from "@/lib/session/tasks/schema"
import { LESSON_LIMITS, type Proposed } from "../schema"

/** Working days before the next event, where nothing says more. */
export const USUAL_LEAD = 3
/** Minutes of lateness from which there is something to learn. */
const WORTH_A_LESSON = 60

export type Happened = {
  readonly incidents: readonly { id: string; title: string; place: string }[]
  /**
   * Without those of cancelled meetings, and those that an incident or a late change raised. `lateUntil`, in milliseconds: when it
   * was finished or its meeting closed without it, or else now.
   */
  readonly tasks: readonly (Pick<TaskRecord, "id" | "title" | "area" | "proof" | "dueAt" | "doneAt" | "leadDays"> & {
    readonly lateUntil: number
  })[]
  readonly addedIds: ReadonlySet<string>
  /** `about`: the finding in words. */
  readonly waivers: readonly { key: string; about: string; area: WorkArea; reason: string }[]
}

/** Cuts between characters, to a length in the units that forms count. */
const cut = (text: string, most: number): string => text.slice(0, most).replace(/[\ud800-\udbff]$/, "")

const minutesLate = ({ dueAt, lateUntil }: Happened["tasks"][number]): number =>
  dueAt ? Math.floor((lateUntil - Date.parse(dueAt)) / 60_000) : 0

/** "1 天 15 小时", "2 小时 15 分钟". */
function spanText(minutes: number, t: Say<"lessons">): string {
  const parts = { days: Math.floor(minutes / DAY), hours: Math.floor((minutes % DAY) / 60), minutes: minutes % 60 }
  return (["days", "hours", "minutes"] as const)
    .flatMap((unit) => (parts[unit] > 0 ? t(`span.${unit}`, { count: parts[unit] }) : []))
    .join(" ")
}

/** What an event may teach the next, each with a first wording. A task that was added by hand and late is listed once, as added. */
export function proposeLessons({ incidents, tasks, addedIds, waivers }: Happened, t: Say<"lessons">): Proposed[] {
  const usual = { form: "check", leadDays: USUAL_LEAD } as const
  const ofTasks = tasks.flatMap((task): Proposed[] => {
    const { id: key, title, area, proof, doneAt } = task
    const lead = Math.max(task.leadDays ?? USUAL_LEAD, 1)
    const minutes = minutesLate(task)
    const isLate = minutes >= WORTH_A_LESSON
    const wasDone = doneAt !== null && Date.parse(doneAt) <= task.lateUntil
    const lateness = t(wasDone ? "causes.late" : "causes.unfinished", { title, span: spanText(minutes, t) })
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
          cause: isLate ? lateness : t("causes.added", { title }),
        },
      ]
    const text = t("texts.late", { title })
    return isLate ? [{ source: "late", key, area, form: "check", leadDays: lead + 2, text, cause: lateness }] : []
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
