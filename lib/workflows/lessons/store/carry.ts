import type { z } from "zod"
import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { leadDeadline } from "@/lib/core/events/rules/lead-time"
import type { Actor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { areaLeadsOf } from "@/lib/session/tasks/queries/tasks"
import { blankTask, withAreaLead } from "@/lib/session/tasks/rules/task"
import type { TaskRecord } from "@/lib/session/tasks/schema"
import { planTasks } from "@/lib/session/tasks/store/write"
import { decidedLessons } from "../queries/lessons"
import type { carryInput } from "../schema"

/**
 * Makes the kept lessons of one event tasks and check items of another, for the people of each area. A lesson whose words are a task
 * there already is tied to that one. Refusals: no_such_event, not_allowed, and those of `planTasks`.
 */
export const carryLessons = (actor: Actor, { eventId, toId }: z.output<typeof carryInput>) =>
  planTasks<{ count: number }>(actor, toId, "task.lesson", async ({ tx, event, tasks, now }) => {
    const from = await eventFor(actor, eventId, tx)
    if (!from || eventId === toId || event.kind === "office") return refuse({ code: "no_such_event" })
    if (!mayRunEvent(actor, from.membership)) return refuse({ code: "not_allowed" })
    // Two presses may name different events, so the lock of the later event is not enough.
    await tx.$queryRaw`SELECT 1 FROM "Lesson" WHERE "eventId" = ${eventId} ORDER BY id FOR UPDATE`
    const lessons = (await decidedLessons(eventId, tx)).filter(({ state, carriedTo }) => state === "kept" && !carriedTo)
    const context = await leadContextOf(event, tx)
    const leads = await areaLeadsOf(toId, tx)
    const t = wordsFor(officeLocale(), "lessons")
    const put: TaskRecord[] = []
    for (const { source, key, text: title, cause, area, form, leadDays } of lessons) {
      const known = [...tasks, ...put].find((task) => task.title === title)
      const standard = [t("from", { title: from.event.shortTitle }), cause].filter(Boolean).join("\n")
      const task: TaskRecord = {
        ...blankTask(newId()),
        title,
        standard,
        area,
        leadDays,
        proof: form === "check" ? "tick" : "words",
      }
      if (!known)
        put.push(withAreaLead({ ...task, dueAt: leadDeadline(task, context)?.toISOString() ?? null }, leads, now))
      await tx.lesson.updateMany({ where: { eventId, source, key }, data: { taskId: (known ?? task).id } })
    }
    return accept({ put, told: { count: lessons.length } })
  })
