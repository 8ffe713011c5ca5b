import type { Say } from "next-intl"
import type { Locale } from "@/lib/kernel/locale"

/** One line of a person's copy of their data: where it belongs, what it is, and what is kept. */
export type CopyLine = readonly [section: string, item: string, value: string]

/** Whose copy is made, and how its lines are worded. */
export type CopyContext = {
  /** "" when the copy is only of one event, as for a delegate behind a personal link. */
  readonly personId: string
  readonly participations: readonly { readonly id: string; readonly eventId: string }[]
  /** The ids of those participations. */
  readonly ids: string[]
  readonly t: Say<"privacy">
  readonly locale: Locale
  /** A time in the zone of an event, which is named by its id or by the person's place in it; else in the office's zone. */
  readonly stamp: (at: Date, eventOrPlace?: string | null) => string
  /** The parts that are not empty, as one value. */
  readonly joined: (...parts: string[]) => string
}

/**
 * By the name of a table, the lines for its rows about the person; null for a table that is left out on purpose. A table that
 * refers to a person and is not named here is shown from its declaration.
 */
export type PersonalCopy = Readonly<Record<string, ((context: CopyContext) => Promise<CopyLine[]>) | null>>
