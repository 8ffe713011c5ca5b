import { z } from "zod"
import { calendarDay, clockTime, idInput } from "@/lib/core/events/schema"
import { LONGEST_ADDRESS } from "@/lib/kernel/outgoing-address"

export const NEIGHBOUR_LIMITS = {
  neighbours: 20,
  /** Of one neighbour. */
  shared: 50,
  feeds: 30,
  /** Of one feed or file. */
  mb: 5,
  seconds: 20,
  names: 200,
  times: 10_000,
  /** Busy times are exchanged from so many days ago to so many days ahead. */
  daysBack: 7,
  daysAhead: 180,
  fetchMinutes: 10,
} as const

const personName = z.string().trim().max(50)
const phone = z.string().trim().max(30).default("")
const address = z.string().trim().min(1).max(LONGEST_ADDRESS)

export const neighbourInput = z.object({ neighbourId: idInput })
export const saveNeighbourInput = z.object({
  neighbourId: idInput.optional(),
  name: z.string().trim().min(1).max(60),
  liaisonName: personName.default(""),
  liaisonPhone: phone,
})
export const shareInput = neighbourInput.extend({ personIds: z.array(idInput).max(NEIGHBOUR_LIMITS.shared) })
export const shareLinkInput = neighbourInput.extend({ open: z.boolean() })

export const feedInput = z.object({ feedId: idInput })
/** With `feedId` it corrects the address of that feed. */
export const subscribeInput = neighbourInput.extend({ feedId: idInput.optional(), url: address })
/** Without a person the name is nobody of ours. */
export const matchNameInput = z.object({ nameId: idInput, personIds: z.array(idInput).max(1) })

export const jointInput = z.object({
  meetingId: idInput,
  liaisonName: personName,
  liaisonPhone: phone,
  units: z
    .array(z.object({ neighbourId: idInput, joins: z.boolean(), liaisonName: personName, liaisonPhone: phone }))
    .max(NEIGHBOUR_LIMITS.neighbours),
})

const typedTime = {
  day: calendarDay.or(z.literal("")).default(""),
  from: clockTime.or(z.literal("")).default(""),
  to: clockTime.or(z.literal("")).default(""),
}

export const requestInput = z.object({ requestId: idInput })
/** A request for a meeting takes its time from that. */
export const saveRequestInput = z.object({
  requestId: idInput.optional(),
  meetingId: idInput.optional(),
  neighbourId: idInput,
  leaderName: personName.min(1),
  matter: z.string().trim().min(1).max(200),
  ...typedTime,
})

export const ANSWERS = ["yes", "no", "other"] as const
/** `seen`: the request as the page showed it (`requestStamp`). The time is the one that is proposed. */
export const answerInput = z.object({
  seen: z.string().max(100),
  answer: z.enum(ANSWERS),
  answeredBy: personName.min(1),
  note: z.string().trim().max(200).default(""),
  ...typedTime,
})
