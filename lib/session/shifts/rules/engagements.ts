import type { EventHead } from "@/lib/core/events/schema"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import { comingTo } from "@/lib/core/presence/rules/meeting-lists"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import type { Engagement, RotaFacts, RotaShift } from "../schema"
import { leaveFromDuty } from "./away"

type Hours = { readonly id: string; readonly participationId: string; readonly startsAt: Date; readonly endsAt: Date }

export type RotaSources = {
  readonly event: EventHead
  readonly shifts: readonly RotaShift[]
  readonly helperIds: readonly string[]
  readonly meetings: readonly MeetingPlan[]
  readonly participants: readonly Participant[]
  readonly presence: Presence
  readonly away: readonly Hours[]
  /** Their shifts on a duty roster. */
  readonly duty: readonly Hours[]
  /** Those of their shifts that belong to the rotas of other events. */
  readonly elsewhere?: readonly Hours[]
}

type Engaged = Engagement & { readonly participationId: string }

const engagedFor =
  (kind: Engagement["kind"]) =>
  ({ id, participationId, startsAt, endsAt }: Hours): Engaged => ({
    kind,
    id,
    participationId,
    title: "",
    from: toMinutes(startsAt),
    to: toMinutes(endsAt),
  })

/** The rota with everything that can keep its people from a shift. */
export function rotaFacts(sources: RotaSources): RotaFacts {
  const { event, shifts, helperIds, meetings, participants, presence, away, duty, elsewhere = [] } = sources
  const ids = new Set([...helperIds, ...shifts.flatMap(({ holders }) => holders.map(({ id }) => id))])
  if (ids.size === 0) return { shifts, helperIds, engagements: new Map() }
  const roster = indexRoster(participants)
  const speaking = meetings.flatMap((meeting): Engaged[] => {
    const { id, title, from, to, cancelled } = meeting
    if (cancelled || from === null || to === null) return []
    const speakers = comingTo(meeting, roster, presence, ["CHAIR", "SPEAK"])
    return speakers.map((participationId) => ({ kind: "speaking", id, title, from, to, participationId }))
  })
  const all = [
    ...leaveFromDuty(away, [...ids], event, presence).map((time): Engaged => ({ ...time, kind: "away", title: "" })),
    ...speaking,
    ...duty.map(engagedFor("duty")),
    ...elsewhere.map(engagedFor("shift")),
  ]
  const own = all.filter(({ participationId }) => ids.has(participationId))
  return { shifts, helperIds, engagements: groupedBy(own, ({ participationId }) => participationId) }
}
