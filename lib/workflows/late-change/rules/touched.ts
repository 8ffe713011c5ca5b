import type { Absence, CardsToMove, EventState } from "@/lib/core/contracts/change"
import { timeOfOccasion } from "@/lib/core/contracts/roles"
import { namedFor } from "@/lib/core/meetings/rules/named-roles"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import type { RosterIndex } from "@/lib/core/meetings/rules/roster-index"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { importanceOf } from "@/lib/core/people/rules/heads"
import type { Participant } from "@/lib/core/people/schema"
import { findFreePeople } from "@/lib/core/presence/rules/free-people"
import { isHere } from "@/lib/core/presence/rules/is-here"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { type PresenceScope, scopeCovers } from "@/lib/core/presence/rules/scope"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { SeatChange } from "@/lib/seating/schema/change"
import type { MeetingTouched, SeatsLine } from "../schema/lines"

export const NO_SEATS: SeatChange = { absent: [], added: [], substitutes: [], ranks: [], broken: [] }

/** A change of seats in several meetings. `brokenAt`: as in its record. */
export type LateSeatChange = SeatChange & { readonly brokenAt?: Readonly<Record<string, string>> | undefined }

/** The change as it applies to the layout of one meeting. */
export function changeAt({ brokenAt, ...change }: LateSeatChange, meetingId: string): SeatChange {
  const seatId = brokenAt?.[meetingId]
  return seatId === undefined ? change : { ...change, broken: [seatId] }
}

export const touchedOf = ({ id: meetingId, title, from }: MeetingPlan): MeetingTouched => ({
  meetingId,
  title,
  startsAt: from === null ? null : fromMinutes(from).toISOString(),
})

/** Not over and not cancelled. */
export const stillToCome = ({ cancelled, closed, to }: MeetingPlan, now: Date): boolean =>
  !cancelled && !closed && (to === null || to > toMinutes(now))

/** The meetings still to come that are for this person, in any role. `scope`: only those it covers. */
export function meetingsOf(
  personId: string,
  meetings: readonly MeetingPlan[],
  roster: RosterIndex,
  scope: PresenceScope | null,
  now: Date,
): MeetingPlan[] {
  return meetings.filter(
    (meeting) =>
      stillToCome(meeting, now) &&
      (scope === null || scopeCovers(scope, heldOf(meeting))) &&
      resolveScope(meeting.scopes, roster).has(personId),
  )
}

/** The absence of a person as the nouns ask about it. `after`: the event with that absence entered. */
export function absenceOf(
  person: Participant,
  scope: PresenceScope,
  substituteId: string | null,
  after: EventState,
): Absence {
  const substitute = after.participants.find(({ id }) => id === substituteId) ?? null
  const regulars = after.participants
    .filter(({ id, standsForId }) => id !== person.id && id !== substituteId && !standsForId)
    .sort((a, b) => importanceOf(a) - importanceOf(b))
  return {
    person,
    scope,
    substitute,
    covers: (occasion) => scopeCovers(scope, timeOfOccasion(occasion)),
    freeAt: (session) => findFreePeople(session, after).filter(({ id }) => id !== person.id),
    others(occasion) {
      const when = timeOfOccasion(occasion)
      return [...(substitute ? [substitute] : []), ...regulars.filter(({ id }) => isHere(after.presence, id, when))]
    },
  }
}

/** Who newly chairs each of these meetings, by its id. A substitute has the seat of the person they stand for. */
export const newChairs = (
  recast: readonly MeetingPlan[],
  before: EventState,
  substituteId?: string,
): Record<string, string> =>
  Object.fromEntries(
    recast.flatMap((meeting) => {
      const old = before.meetings.find(({ id }) => id === meeting.id) ?? meeting
      const isNew = (id: string): boolean => id !== substituteId && !namedFor(old, "CHAIR").includes(id)
      return namedFor(meeting, "CHAIR")
        .filter(isNew)
        .map((id) => [meeting.id, id])
    }),
  )

/** These meetings, each as in `changed` where that has it. */
export const withMeetings = (meetings: readonly MeetingPlan[], changed: readonly MeetingPlan[]): MeetingPlan[] =>
  meetings.map((meeting) => changed.find(({ id }) => id === meeting.id) ?? meeting)

/** The meetings with cards to touch. */
export const cardsToMove = (seats: readonly (MeetingTouched & Pick<SeatsLine, "cards">)[]): CardsToMove[] =>
  seats
    .filter(({ cards }) => cards.length > 0)
    .map(({ meetingId, startsAt, cards }) => ({
      meetingId,
      startsAt,
      moves: cards.map(({ participationId, from, to }) => ({
        participationId,
        from: from?.seatId ?? null,
        to: to?.seatId ?? null,
      })),
    }))
