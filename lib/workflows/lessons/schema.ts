import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { WORK_AREAS } from "@/lib/core/findings/schema/areas"

/** An incident, a task that was late, a task added by hand, a waived finding, and what somebody wrote down. */
const LESSON_SOURCES = ["incident", "late", "added", "waived", "own"] as const
/** What a lesson becomes: a task with a result in words, or an item of the check list that is ticked. */
export const LESSON_FORMS = ["task", "check"] as const

/** `text` is that of a task's title, and `cause` that of its standard. */
export const LESSON_LIMITS = { text: 200, cause: 800, leadDays: 250, own: 200 } as const

export const lessonName = z.object({ source: z.enum(LESSON_SOURCES), key: z.string().min(1).max(400) })
export type LessonName = z.output<typeof lessonName>

export const lessonFields = z.object({
  text: z.string().trim().min(1).max(LESSON_LIMITS.text),
  area: z.enum(WORK_AREAS),
  form: z.enum(LESSON_FORMS),
  leadDays: z.int().min(1).max(LESSON_LIMITS.leadDays),
})

export type Proposed = LessonName & z.output<typeof lessonFields> & { readonly cause: string }

/** `carriedTo`: the event that has it as a task. */
export type Lesson = Proposed & {
  readonly state: "open" | "kept" | "dropped"
  readonly carriedTo: { readonly id: string; readonly title: string } | null
}

const oneLesson = lessonName.extend({ eventId: idInput })
/** The form of one's own lesson makes up its key, so that sending it twice writes one. */
export const keepLessonInput = oneLesson.extend(lessonFields.shape)
export const decideLessonInput = oneLesson.extend({ kept: z.boolean() })
export const carryInput = z.object({ eventId: idInput, toId: idInput })
