import type { UserActor } from "@/lib/kernel/actor"
import type { Interval } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"

/** `title` is "" where the reader may not see it. */
type Timed = Interval & { readonly id: string; readonly title: string }

export type ListedMeeting = Record<"id" | "eventId" | "title" | "kind", string> &
  Record<"startsAt" | "endsAt", Date | null> & {
    roomId: string | null
    otherRoomIds?: readonly string[]
    parent: { id: string; title: string } | null
  }

/** What a noun adds to the first screen, beside what waits and its entries of the calendar. */
export type TodayPart = {
  /** What stands among the day's meetings and belongs to no event, with the persons whom it names. */
  readonly inRooms?: (
    actor: UserActor,
    period: Interval,
  ) => Promise<(Timed & { roomId: string; personIds: string[] })[]>
  /** The meetings that the actor is shown in place of an event's draft, by the id of the event. */
  readonly inPlaceOfDraft?: (actor: UserActor, period: Interval) => Promise<ReadonlyMap<string, ListedMeeting[]>>
  /** What takes one person's time, for the leaders' day. */
  readonly appointments?: (actor: UserActor, period: Interval) => Promise<(Timed & { personId: string })[]>
  /** How far the preparation of an event is. */
  readonly progress?: (actor: UserActor, eventId: string) => Promise<{ done: number; open: number }>
  /** Short phrases below the date. `until`: the end of the day. */
  readonly phrases?: (actor: UserActor, now: Date, until: number, locale: Locale) => Promise<string[]>
}
