import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { FIELDS } from "@/lib/core/people/schema/fields"

export const ANSWERS = ["ATTEND", "LEAVE", "SUBSTITUTE"] as const
export type GivenAnswer = (typeof ANSWERS)[number]
export type AnswerState = "NONE" | GivenAnswer
export type DecisionState = "PENDING" | "APPROVED" | "REFUSED" | null

/** 回执. Leave needs a reason, a substitute a name and a post. */
export const answerFields = z.object({
  answer: z.enum(ANSWERS),
  reason: z.string().trim().max(500).default(""),
  substituteName: z.string().trim().max(50).default(""),
  substitutePost: z.string().trim().max(100).default(""),
  substitutePhone: z.string().trim().max(40).default(""),
})

/** An answer as an attendee or an organiser enters it. Only events with `asksSubstituteDetails` store the added fields. */
export const detailedAnswerFields = answerFields.extend({
  substituteEmail: z.string().trim().max(FIELDS.email.limit).pipe(FIELDS.email.input).optional(),
  substituteDiet: FIELDS.diet.input.optional(),
  substituteAccessNeeds: FIELDS.accessNeeds.input.optional(),
})
export type AnswerFields = z.output<typeof detailedAnswerFields>

export const SUBSTITUTE_DETAILS = [
  { name: "substituteEmail", type: "email", max: FIELDS.email.limit },
  { name: "substituteDiet", type: "text", max: FIELDS.diet.limit },
  { name: "substituteAccessNeeds", type: "text", max: FIELDS.accessNeeds.limit },
] as const
export type SubstituteDetails = Pick<AnswerFields, (typeof SUBSTITUTE_DETAILS)[number]["name"]>

/** All that an answer says about a substitute. */
export const SUBSTITUTE_FIELDS = [
  "substituteName",
  "substitutePost",
  "substitutePhone",
  ...SUBSTITUTE_DETAILS.map(({ name }) => name),
] as const

/** What a person asks leave for: "event", "meeting:<id>", "day:2027-01-12", "morning:2027-01-12", "afternoon:2027-01-12". */
export type LeavePart =
  | { readonly part: "event" }
  | { readonly part: "meeting"; readonly meetingId: string }
  | { readonly part: "day" | "morning" | "afternoon"; readonly day: string }

export const leavePart = z
  .string()
  .max(100)
  .transform((text, context): LeavePart => {
    const [part = "", rest = ""] = text.split(/:(.*)/s)
    if (part === "event" && rest === "") return { part }
    if (part === "meeting" && idInput.safeParse(rest).success) return { part, meetingId: rest }
    if ((part === "day" || part === "morning" || part === "afternoon") && z.iso.date().safeParse(rest).success)
      return { part, day: rest }
    context.addIssue({ code: "custom", message: "not a part of an event" })
    return z.NEVER
  })

/** Asking for leave. */
export const leaveFields = z.object({ scope: leavePart, reason: z.string().trim().max(500).default("") })
export type LeaveFields = z.output<typeof leaveFields>

const decisionFields = z.object({
  decision: z.enum(["APPROVED", "REFUSED"]),
  note: z.string().trim().max(500).default(""),
})
export type DecisionFields = z.output<typeof decisionFields>
/** `decidedBy`: the leader whose decision is entered. Without it the decision is the actor's own. */
export const decideInput = decisionFields.extend({
  presenceId: idInput,
  decidedBy: z.string().trim().max(50).optional(),
})

/** A leave, or a place on the list. */
export const periodInput = z.object({ eventId: idInput, id: idInput })
/** `keptIds`: the covers whose roles stay with their stand-ins. */
export const returnInput = periodInput.extend({ keptIds: z.array(idInput).max(1000).default([]) })
/** Its corrected beginning and end, as "2027-01-12T08:30". */
export const correctPeriodInput = periodInput.extend({
  from: z.string().max(20).default(""),
  until: z.string().max(20).default(""),
})

/** Why somebody may not attend: their mandate has ended or is suspended, or they have died. Such an absence is no leave. */
export const BARS = ["ended", "suspended", "died"] as const
export type Bar = (typeof BARS)[number]
