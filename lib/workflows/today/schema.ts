import type { Interval } from "@/lib/kernel/interval"

/** A meeting or a room booking. Times are minutes since the epoch. */
export type CalendarEntry = Interval & {
  readonly id: string
  /** "" for a booking whose title the reader may not see. */
  readonly title: string
  readonly room: string
  /** Null for a booking. */
  readonly eventId: string | null
  /** The heading above a meeting. Meetings that begin together under one heading are shown as one. */
  readonly heading: { readonly id: string; readonly title: string } | null
  readonly isMeal: boolean
  /** The persons named in a booking. */
  readonly personIds: readonly string[]
  /** The page of an entry that is neither a meeting nor a booking. */
  readonly href?: string
  /** Set for a meeting that the reader cannot open: the colleagues who run it. */
  readonly runBy?: readonly string[]
  /** See `OfficeEntry`. */
  readonly elsewhere?: true
}

/** What takes a leader's time. `title` is "" where the reader may not see it. */
type LeaderBlock = Interval & { readonly id: string; readonly title: string }
export type LeaderDay = { readonly personId: string; readonly name: string; readonly blocks: readonly LeaderBlock[] }
