import type { Locale } from "@/lib/kernel/locale"
import type { Sentence } from "@/lib/kernel/sentence"
import type { IcsEntry } from "@/lib/platform/ics"
import type { PersonLine } from "./person-lines"

/** What messages compare and store of an arrangement. */
export type ToldArrangement = {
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
}

/** Something that has been arranged for a person: a ride, a bed, a meal. It is told until it is over. */
export type Arrangement = ToldArrangement & {
  /** How the personal page shows it. A reading for everybody need not have it. */
  readonly line?: PersonLine
  /** The same for the person's calendars. They also keep what is over or cancelled, which is silent and has no line. */
  readonly calendarEntry?: (locale: Locale) => Omit<IcsEntry, "stamp">
  /** It is only shown, and no message tells it. */
  readonly isSilent?: boolean
}
