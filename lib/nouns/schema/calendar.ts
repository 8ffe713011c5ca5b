import type { UserActor } from "@/lib/kernel/actor"
import type { Interval } from "@/lib/kernel/interval"

/** Something in the office's calendar that is neither a meeting nor a booking, as its reader may see it. */
export type OfficeEntry = Interval & {
  readonly id: string
  readonly title: string
  readonly place: string
  /** Those of the office whose time it takes. */
  readonly people: readonly { readonly personId: string; readonly name: string }[]
  /** Who answers for it. */
  readonly leaderName: string
  /** It has not been approved yet. */
  readonly requested: boolean
  /** Meals stand in the day, but not in the week. */
  readonly isMeal: boolean
  readonly href: string
}

export type OfficeCalendar = (actor: UserActor, period: Interval) => Promise<OfficeEntry[]>
