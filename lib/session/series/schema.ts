import type { Interval } from "@/lib/kernel/interval"

/** The dates to come of one series. It can be extended as they pass. */
export const MOST_SERIES_DATES = 104

/** Which dates of a series a change is for. The past is never among them. */
export const SERIES_SCOPES = ["one", "following", "all"] as const
export type SeriesScope = (typeof SERIES_SCOPES)[number]

/** `place`: the room with its venue; "" when it is only online. `personIds`: those who take part. */
type DatedMeeting = Interval & {
  readonly id: string
  readonly eventId: string
  readonly revision: number
  readonly roomId: string | null
  readonly place: string
  readonly isCancelled: boolean
  readonly personIds: readonly string[]
}

/** A date with its usual time and room. One that was left out has no meeting. */
export type SeriesDate = {
  readonly id: string
  readonly startsLocal: string
  readonly minutes: number
  readonly roomId: string | null
  readonly isDropped: boolean
  readonly meeting: DatedMeeting | null
}
export type HeldDate = SeriesDate & { readonly meeting: DatedMeeting }

/** `dates` are in the order of their usual times. */
export type Series = {
  readonly id: string
  readonly rule: string
  readonly isOpenEnded: boolean
  readonly dates: readonly SeriesDate[]
}

/** The dates that follow one date of a series, and the lines that name them in its notices. */
export type LaterDates = {
  readonly dates: readonly Pick<HeldDate["meeting"], "from" | "roomId">[]
  readonly lines: readonly string[]
}
