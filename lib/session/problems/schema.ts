import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"

/** `text`: characters of a problem or an answer. `perPerson`: problems in one event. */
export const PROBLEM_LIMITS = { text: 300, perPerson: 50 } as const

const sentence = z.string().trim().max(PROBLEM_LIMITS.text)

/** What a problem is about. */
export type ProblemWork = { readonly taskId: string } | { readonly shiftId: string }

export const reportProblemInput = z
  .object({ eventId: idInput, taskId: idInput.optional(), shiftId: idInput.optional(), text: sentence.min(1) })
  .refine(({ taskId, shiftId }) => (taskId === undefined) !== (shiftId === undefined), { path: ["taskId"] })
export type ReportProblemInput = z.output<typeof reportProblemInput>

/** `toId`: who takes the work over, a participation id or an `unlistedId`. `takeOff`: the reporter leaves a shift even if nobody does. */
export const answerProblemInput = z.object({
  eventId: idInput,
  problemId: idInput,
  answer: sentence.default(""),
  toId: z.string().max(120).default(""),
  takeOff: z.boolean().default(false),
  /** The answer is added to the instructions of the work, for whoever has it now or later. */
  keep: z.boolean().optional(),
})
export type AnswerProblemInput = z.output<typeof answerProblemInput>

/** A problem with its reporter and its work. */
export type ProblemRow = {
  readonly id: string
  readonly eventId: string
  readonly taskId: string | null
  readonly shiftId: string | null
  readonly participationId: string
  readonly name: string
  readonly text: string
  readonly reportedAt: Date
  /** "" until it is answered, and when the work was handed on without a word. */
  readonly answer: string
  readonly answeredAt: Date | null
  readonly answeredBy: string
  readonly answerReadAt: Date | null
  /** The task's title, or the shift's post. */
  readonly title: string
  /** The task's deadline, or the shift's start. */
  readonly at: Date | null
  /** The shift's end. */
  readonly until: Date | null
  /** The reporter still has the work. */
  readonly hasWork: boolean
  /** It waits for an answer. */
  readonly isOpen: boolean
}
