import type { Sentence } from "@/lib/kernel/sentence"
import type { PersonLine } from "./person-lines"

/** Something that has been arranged for a person and is not over: a ride, a bed, a meal. */
export type Arrangement = {
  /** Tells it from the person's others, and stays the same when it changes. */
  readonly key: string
  /** When it begins, in minutes since the epoch. */
  readonly at: number
  /** When it is over, if news of it is worth nothing afterwards. */
  readonly until?: number
  /** All that the person has to know of it. Its message also gets `news`: given, changed or lost. */
  readonly sentence: Sentence
  /** The values of that sentence whose change alone is not worth a message. */
  readonly minorValues?: readonly string[]
  /** The key of its message's title, if that is not `mail.title`. */
  readonly titleKey?: string
  readonly meetingId?: string
  /** Its loss is told also to somebody who goes on leave. */
  readonly isRole?: boolean
  /** The key of the arrangement that it details, such as the bus of a rider. Only late changes tell it, and only while that one holds. */
  readonly detailOf?: string
  /** How the personal page shows it. It is neither compared nor stored. */
  readonly line?: PersonLine
  /** It is only shown, and no message tells it. */
  readonly isSilent?: boolean
}
