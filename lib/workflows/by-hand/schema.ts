import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { HAND_WAYS, type HandMessage, type HandWords } from "@/lib/core/notices/schema/by-hand"

/** One person on the list: their newest message about a subject, with those that it replaces. */
export type HandLine = HandMessage & {
  /** Of all these messages. */
  readonly keys: readonly string[]
  /** What the replaced ones said and the newest does not, oldest first. */
  readonly earlier: readonly string[]
  /** Those of them that a text for a group has to say before it counts as telling this person. */
  readonly owed: HandWords["lines"]
  /** By sentence, the minute at which its matter is over, if it names one. */
  readonly ends: ReadonlyMap<string, number | undefined>
  /** What they have missed before it: nothing, a change, or the first notice and so all. */
  readonly missed: "nothing" | "change" | "all"
}

/** All that one round has put on the list. */
export type Matter = {
  readonly round: string
  readonly eventId: string
  readonly zone: string
  readonly topic: string
  readonly title: string
  readonly createdAt: Date
  readonly isUrgent: boolean
  readonly due: Date | null
  /** Who does not know yet, in the order in which they are called. */
  readonly open: readonly HandLine[]
  /** Its other messages: known, replaced or lapsed. */
  readonly rest: readonly HandMessage[]
}

/** A text for several people, and those of them for whom it says all. `common`: the lines that all of them share. */
export type SharedText = {
  readonly text: string
  readonly covers: readonly HandLine[]
  readonly common: readonly string[]
}

/** People of one unit or delegation, and who passes a message on to them. */
export type UnitOfMatter = SharedText & {
  readonly unit: string
  readonly contact: { readonly name: string; readonly phone: string } | null
}

const round = z.string().min(1).max(200)
export const lineInput = z.object({ round, participationId: idInput })
export const callInput = lineInput.extend({ result: z.enum(["calling", "noAnswer"]) })
/** Ticks one person, all of a unit, or with neither all for whom the group's text is enough. */
export const tickInput = z
  .object({
    round,
    participationId: idInput.optional(),
    unit: z.string().min(1).max(500).optional(),
    how: z.enum(HAND_WAYS),
    via: z.string().trim().max(50).default(""),
  })
  .refine(({ how, participationId, unit }) => (how === "group") === (!participationId && !unit), { path: ["how"] })
  .refine(({ how, via, unit }) => how !== "via" || via !== "" || unit !== undefined, { path: ["via"] })
/** Without a person: all who were ticked for the group. */
export const untickInput = lineInput.partial({ participationId: true })
