import type { UserActor } from "@/lib/kernel/actor"
import type { Interval } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"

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
  /** Another office's claim on our people. It stands in the leaders' day and the weekly list, but not among our own meetings. */
  readonly elsewhere?: true
  readonly href: string
}

export type OfficeCalendar = (actor: UserActor, period: Interval, locale?: Locale) => Promise<OfficeEntry[]>
