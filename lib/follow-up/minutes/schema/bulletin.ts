import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import { MINUTES_LIMITS } from "./text"

/** `sent`: it waits for the head of the delegation, who confirms or returns it. */
const BULLETIN_STATES = ["draft", "sent", "returned", "confirmed"] as const
export const bulletinState = z.enum(BULLETIN_STATES)
export type BulletinState = z.output<typeof bulletinState>

export const LONGEST_NOTE = 500
/** Plain forms send figures as text. 0: there is no bulletin yet. */
const revision = z.coerce.number<number | string>().int().min(0).max(1_000_000)
/** Browsers count a line break as one character, and send two. */
const bulletinText = z
  .string()
  .max(2 * MINUTES_LIMITS.bulletin)
  .transform((text) => text.replace(/\r\n?/g, "\n").trim())
  .pipe(z.string().max(MINUTES_LIMITS.bulletin))

const ofDelegation = z.object({ eventId: idInput, groupId: idInput })
/** `participationId` "": the delegation has no recorder. */
export const recorderInput = ofDelegation.extend({ participationId: z.string().max(64) })
/** An empty text withdraws the bulletin. */
export const writeBulletinInput = ofDelegation.extend({
  day: calendarDay,
  revision,
  text: bulletinText,
  state: z.enum(["draft", "sent"]).default("sent"),
})
export const answerBulletinInput = z.object({
  eventId: idInput,
  bulletinId: idInput,
  revision,
  answer: z.enum(["confirmed", "returned"]),
  note: z.string().trim().max(LONGEST_NOTE).default(""),
  /** Entered by the office: who signed it on paper. */
  signedBy: z.string().trim().max(50).default(""),
})
