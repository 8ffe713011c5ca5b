import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { lockToRun } from "@/lib/core/events/store/running"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { inTransaction } from "@/lib/platform/db"
import { isSameLesson, lessonsOf, type Moment } from "../queries/lessons"
import { waivedFindings } from "../queries/waived"
import { type decideLessonInput, type keepLessonInput, LESSON_LIMITS } from "../schema"

type Input = z.output<typeof decideLessonInput> | z.output<typeof keepLessonInput>

/**
 * Keeps a lesson, as it is worded or in new words, or drops it. One's own lesson is deleted when it is dropped. It also works after the
 * event has been put away. Refusals: no_such_lesson, lesson_carried, too_many_lessons, and those of `lockToRun`.
 */
export const decideLesson = (actor: Actor, input: Input, when: Moment) =>
  inTransaction<Outcome<null>>(async (tx) => {
    const { eventId, source, key } = input
    const access = await lockToRun(tx, actor, eventId)
    if (!access.ok) return access
    const { event } = access.value
    const lessons = await lessonsOf(
      event,
      when,
      source === "waived" ? await waivedFindings(event, when.locale, tx) : [],
      tx,
    )
    const known = lessons.find((lesson) => isSameLesson(lesson, input))
    const worded = "text" in input ? input : known
    if (!worded || (!known && source !== "own")) return refuse({ code: "no_such_lesson" })
    if (known?.carriedTo) return refuse({ code: "lesson_carried" })
    if (!known && lessons.filter((lesson) => lesson.source === "own").length >= LESSON_LIMITS.own)
      return refuse({ code: "too_many_lessons", most: LESSON_LIMITS.own })
    const kept = "text" in input || input.kept
    const name = { eventId, source, key }
    const data = {
      ...pick(worded, ["text", "area", "form", "leadDays"]),
      kept,
      cause: known?.cause ?? "",
      taskId: "",
      ...(kept && { keptAt: when.now }),
    }
    if (source === "own" && !kept) await tx.lesson.deleteMany({ where: name })
    else await tx.lesson.upsert({ where: { eventId_source_key: name }, create: { ...name, ...data }, update: data })
    const subject = { kind: "lesson", id: eventId, title: data.text }
    await writeAudit(tx, actor, {
      eventId,
      action: kept ? "lesson.keep" : "lesson.drop",
      subject,
      after: { _part: `${source} ${key}`, _unlisted: true },
    })
    return accept(null)
  })
