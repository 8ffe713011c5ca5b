import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { HAND_WAYS, type HandMessage } from "@/lib/core/notices/schema/by-hand"
import type { HeardRow } from "@/lib/core/notices/schema/heard"
import type { NewsLine, NewsWords } from "@/lib/workflows/publishing/schema/news"

/** One person on the list: their newest message about a subject, with those that it replaces. */
export type HandLine = HandMessage & {
  /** All these messages, oldest first. */
  readonly messages: readonly HandMessage[]
  /** What the replaced ones said and the newest does not, oldest first. */
  readonly earlier: readonly string[]
  /** For derived messages: what the person has yet to hear, and what they heard last. */
  readonly news?: NewsWords
  readonly heard: readonly HeardRow[]
}

/** All that one round has put on the list, or all that is derived for one event. That is named by its newest round. */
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

/** A text for several people, and those of them for whom it says all. `leftFor`: the lines that somebody still has to hear after it. */
export type SharedText = {
  readonly text: string
  readonly covers: readonly HandLine[]
  readonly leftFor: (line: HandLine) => readonly Pick<NewsLine, "factId" | "text" | "besideGroup" | "heardInGroup">[]
}

/** People of one unit or delegation, and who passes a message on to them. */
export type UnitOfMatter = SharedText & {
  readonly unit: string
  readonly contact: { readonly name: string; readonly phone: string } | null
}

/** A tick that told somebody all or part of a message. */
export type Tick = Pick<HandMessage, "participationId" | "round" | "how"> & { readonly at: Date }

const round = z.string().min(1).max(200)
export const lineInput = z.object({ round, participationId: idInput })
/** The text for a unit, or else for the group. `isSelection`: it was copied by hand, from a page that showed `round`. */
export const copyInput = z.object({
  round,
  unit: z.string().min(1).max(500).optional(),
  isSelection: z.boolean().optional(),
  /** The first notice of a unit that was told in a group. */
  isRepeat: z.boolean().optional(),
  /** The text with tasks and shifts for the staff's group. */
  isForStaff: z.boolean().optional(),
})
export const callInput = lineInput.extend({ result: z.enum(["calling", "noAnswer"]) })
/** Ticks one person, all of a unit, or with neither what the group's text says. */
export const tickInput = z
  .object({
    round,
    participationId: idInput.optional(),
    unit: z.string().min(1).max(500).optional(),
    /** The page showed only what the group's text leaves for this person. */
    isBesideGroup: z.boolean().optional(),
    /** The group is that of the staff. */
    isForStaff: z.boolean().optional(),
    how: z.enum(HAND_WAYS),
    via: z.string().trim().max(50).default(""),
  })
  .refine(({ how, participationId, unit }) => (how === "group") === (!participationId && !unit), { path: ["how"] })
  .refine(({ how, via, unit }) => how !== "via" || via !== "" || unit !== undefined, { path: ["via"] })
/** Without a person: the last tick for the group. */
export const untickInput = lineInput.partial({ participationId: true })
