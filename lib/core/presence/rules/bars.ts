import { groupedBy } from "@/lib/kernel/grouped"
import type { Bar } from "../schema"
import { type Presence, presenceIndex, type Said } from "./at-meeting"
import { exclusionOf, limitedToTime, type MeetingEnd } from "./dated"
import { type DatedMandate, outOfOffice, suspendedAt } from "./mandates"
import { type PresenceScope, scopeCovers } from "./scope"

/** An absence that is no leave. */
export type BarredAbsence = { readonly participationId: string; readonly scope: PresenceScope; readonly bar: Bar }

type Timed = { readonly meetingId: string; readonly startsAt: Date; readonly endsAt: Date }

function barAt(own: readonly DatedMandate[], at: Date): Bar | null {
  const past = own.filter((change) => change.at <= at)
  if (past.some(({ cause }) => cause === "died")) return "died"
  // Somebody who is yet to be elected has lost nothing.
  if (past.length > 0 && outOfOffice(own, at).size > 0) return "ended"
  return suspendedAt(own, at).size > 0 ? "suspended" : null
}

/**
 * What keeps a person from all meetings of a scope that are not over at `since`, or null if they may attend one of them. A scope
 * whose meetings are all over is judged as it was at the time. `own`: the changes of this person's mandate.
 */
export function barDuring(
  own: readonly DatedMandate[],
  scope: PresenceScope,
  meetings: readonly Timed[],
  since: Date,
): Bar | null {
  const notBefore = (at: Date | null): Date => (at && at > since ? at : since)
  const covered = meetings.filter((meeting) => scopeCovers(scope, meeting))
  const coming = covered.filter(({ endsAt }) => endsAt > since).map(({ startsAt }) => notBefore(startsAt))
  const instants = coming.length > 0 ? coming : covered.map(({ startsAt }) => startsAt)
  const bars = (instants.length > 0 ? instants : [notBefore(scope.from)]).map((at) => barAt(own, at))
  return bars.includes(null) ? null : (bars[0] ?? null)
}

/** The times in which people may not attend. */
export function barredTimes(changes: readonly DatedMandate[], ends: readonly MeetingEnd[]): Said[] {
  return [...groupedBy(changes, ({ participationId }) => participationId)].flatMap(([id, own]) => {
    const moments = [...new Set(own.map(({ at }) => at.getTime()))].sort((a, b) => a - b).map((at) => new Date(at))
    return moments.flatMap((at, index): Said[] => {
      const bar = barAt(own, at)
      return bar ? [limitedToTime(exclusionOf(id, bar), at, moments[index + 1] ?? null, ends)] : []
    })
  })
}

/** As if these people, or all, could still attend. They hold their seats and beds until a late change frees them. */
export function withoutBars(presence: Presence, ids?: readonly string[]): Presence {
  const entries = [...presence.values()].flat()
  const kept = entries.filter(
    ({ exclusion, participationId }) =>
      !exclusion || exclusion === "unlisted" || ids?.includes(participationId) === false,
  )
  return kept.length === entries.length ? presence : presenceIndex(kept)
}
