type UpcomingKind =
  | "timeRequests"
  | "shifts"
  | "trips"
  | "carRequests"
  | "rounds"
  | "stays"
  | "busRuns"
  | "meals"
  | "visits"
  | "followUps"
  | "suggestions"
  | "yearLines"
  | "untold"

/** `when`: an instant or an ISO day. */
export type UpcomingItem = { readonly kind: UpcomingKind; readonly title: string; readonly when?: Date | string | null }

/** What a noun has booked or left unfinished, earliest first. `today` is an ISO day. The caller has checked that the reader is an administrator. */
export type UpcomingWork = (moment: { readonly now: Date; readonly today: string }) => Promise<UpcomingItem[]>

/** The items of one kind in an area: how many they are, and the first of them. */
export type UpcomingSummary = {
  readonly area: string
  readonly kind: UpcomingKind
  readonly count: number
  readonly first: readonly Readonly<{ title: string; day: string | null }>[]
}
