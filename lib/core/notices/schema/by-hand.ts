import { z } from "zod"

/** The `until` of what has been replaced or withdrawn. */
export const WITHDRAWN = 0

/** What a message by hand says, in the office's language. It is stored: only add to it, with defaults. */
export const handWords = z.object({
  /** The event's short title, or what stands in its place: 用车. */
  topic: z.string().default(""),
  title: z.string(),
  body: z.string().default(""),
  /** `about`: a later line about the same makes this one void. `until`: the minute since the epoch from which it is not worth telling. */
  lines: z
    .array(
      z.object({
        text: z.string(),
        about: z.string().optional(),
        until: z.number().optional(),
      }),
    )
    .default([]),
  /** The same for the message as a whole. */
  about: z.string().optional(),
  until: z.number().optional(),
  /** The lines only add what is the reader's own, such as a seat. The body alone tells them what they must know. */
  isFirst: z.boolean().default(false),
  /** It has no text of its own, and is worded from what its reader heard last (`HeardFact`). */
  isDerived: z.boolean().optional(),
  /** When a reply from a group was entered that does not cover this message. Only a later answer shows that its reader knows. */
  unheardAt: z.string().optional(),
  /** The corrected text as a whole, for a reader who has missed the paper that this message corrects. */
  fullText: z.string().optional(),
  /** Whom a unit is asked to name, for the list in a group: 县教育局负责同志2人. */
  wanted: z.string().optional(),
  /** Whom to ask, and the office's name. */
  signature: z.array(z.string()).default([]),
  /** Null: no answer is wanted. "": it has no deadline. */
  answerBy: z.string().nullable().default(null),
})
export type HandWords = z.output<typeof handWords>

/** The calls that did not tell the person, oldest first. `at`: milliseconds since 1970. */
export const handCalls = z.array(z.object({ at: z.number(), by: z.string(), result: z.enum(["calling", "noAnswer"]) }))
export type HandCall = z.output<typeof handCalls>[number]

/** How the office has told somebody: themselves, by a private message, in a group, or through somebody else. */
export const HAND_WAYS = ["direct", "message", "group", "via"] as const
/**
 * Also without the office: they opened their home, their receipt or a call about it is recorded, or a channel carried it after all.
 * `joined`: they were told the message that had replaced it.
 */
type KnownHow = (typeof HAND_WAYS)[number] | "page" | "receipt" | "sent" | "joined"

/** A message by hand with its reader, and whether they know of it. */
export type HandMessage = {
  readonly key: string
  readonly round: string
  readonly kind: string
  /** A person's messages with one subject are one line of the list. */
  readonly subject: string
  /** It says all that the earlier ones of its subject said and that still holds. */
  readonly isWhole: boolean
  readonly eventId: string
  readonly zone: string
  readonly participationId: string
  readonly personId: string
  readonly name: string
  /** Somebody else on the event's list has this name. */
  readonly hasNamesake: boolean
  /** The reader is a unit that owes a name. */
  readonly awaitsName?: boolean
  /** For such a unit: the number of places that this one message is for. */
  readonly places?: number
  readonly unit: string
  readonly groupName: string
  readonly phone: string
  readonly rank: number | null
  readonly duty: string
  readonly category: string
  readonly words: HandWords
  readonly failure: string | null
  readonly urgent: boolean
  readonly due: Date | null
  readonly createdAt: Date
  readonly calls: readonly HandCall[]
  /** Null while they do not know. */
  readonly how: KnownHow | null
  readonly knownAt: Date | null
  readonly via: string
  readonly toldBy: string
  /** What it is about is over. */
  readonly hasLapsed: boolean
}
