import type { EventState } from "@/lib/core/contracts/change"
import type { EventHead } from "@/lib/core/events/schema"
import type { GroupRow } from "@/lib/core/people/schema"
import type { Said } from "@/lib/core/presence/rules/at-meeting"
import { withoutBars } from "@/lib/core/presence/rules/bars"
import type { PresenceScope } from "@/lib/core/presence/rules/scope"
import { isSame } from "@/lib/kernel/same"
import type { ChangeRecord } from "../schema/record"

/** An event as it is before the change. */
export type Before = EventState & { readonly event: EventHead }

export type Leave = {
  readonly participationId: string
  readonly scope: PresenceScope
  readonly substituteId: string | null
}

/** The event without this leave and its substitute. `isBarred`: also without the death or lost mandate for which it was entered. */
export function beforeLeave(state: EventState, leave: Leave, isBarred = false): EventState {
  const { participationId, substituteId } = leave
  const presence = isBarred ? withoutBars(state.presence, [participationId]) : state.presence
  const others = (presence.get(participationId) ?? []).filter(
    ({ scope, exclusion, onlyAt }) => exclusion || onlyAt || !isSame(scope, leave.scope),
  )
  return {
    ...state,
    presence: new Map(presence).set(participationId, others),
    participants: state.participants.filter(({ id, standsForId }) => id !== substituteId || !standsForId),
  }
}

/** The event as it would be with approved leave. */
export const withLeave = (state: EventState, participationId: string, scope: PresenceScope, now: Date): EventState => {
  const blank = { reason: "", substituteName: "", substitutePost: "", substituteId: null }
  const leave: Said = { ...blank, participationId, scope, answer: "LEAVE", decision: "APPROVED", saidAt: now }
  const own = state.presence.get(participationId) ?? []
  return { ...state, presence: new Map(state.presence).set(participationId, [...own, leave]) }
}

export const newcomersOf = ({ newcomer, furtherIds = [] }: ChangeRecord): string[] =>
  newcomer ? [newcomer.id, ...furtherIds] : []

/** The list without the newcomers, ranks, name and delegation that a change has written. */
export function beforeListEdit(state: EventState, record: ChangeRecord, groups: readonly GroupRow[]): EventState {
  const {
    id: groupId = null,
    name = "",
    shortName = "",
    position = 0,
  } = groups.find(({ id }) => id === record.group?.groupId) ?? {}
  const group = record.group && {
    ...record.group,
    groupId,
    groupName: name,
    groupShortName: shortName,
    groupPosition: position,
  }
  const added = new Set(newcomersOf(record))
  const ranks = new Map(record.ranks.map(({ participationId, rank }) => [participationId, { rank }]))
  const participants = state.participants
    .filter(({ id }) => !added.has(id))
    .map((person) => {
      const old = ranks.get(person.id) ?? (person.id === record.subject.id ? (record.details ?? group) : null)
      return old ? { ...person, ...old } : person
    })
  return { ...state, participants }
}

/** The schedule without these moves and cancellations. */
export const beforeMoves = (
  state: EventState,
  places: readonly Pick<ChangeRecord["places"][number], "meetingId" | "was">[],
  cancelledIds: readonly string[] = [],
): EventState => ({
  ...state,
  meetings: state.meetings.map((meeting) => {
    const { was } = places.find(({ meetingId }) => meetingId === meeting.id) ?? {}
    if (cancelledIds.includes(meeting.id)) return { ...meeting, cancelled: false }
    return was ? { ...meeting, from: was.from, to: was.to, roomId: was.roomId } : meeting
  }),
})
