import { detailChecks, type EventPart, hitForAll } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import { SCOPE_ROLES } from "@/lib/core/meetings/schema"
import { itemsOf } from "@/lib/kernel/listed"
import { absentOf } from "./rules/at-meeting"
import { comingTo, heldOf } from "./rules/meeting-lists"
import { type PlainSaid, presenceOfPlain } from "./rules/plain"

export type SaidPart = { readonly plan: { readonly said?: readonly PlainSaid[] } }

export const presenceChecks = detailChecks<PlanPart & EventPart & SaidPart>("presence", ["plan", "event"], {
  speaker_not_there: {
    severity: "blocksGate",
    area: "people",
    mendedAt: "meetings",
    find({ plan }) {
      const presence = presenceOfPlain(plan.said ?? [])
      const roster = indexRoster(plan.participants)
      const listedNames = new Set(plan.participants.map(({ name }) => name))
      const nameOf = (id: string | null): string => roster.people[roster.numberOf.get(id ?? "") ?? -1]?.name ?? ""
      return scheduledOf(plan.meetings).flatMap((meeting) => {
        const byName = meeting.scopes.flatMap(
          ({ role, participationId }) => ((role === "CHAIR" || role === "SPEAK") && participationId) || [],
        )
        const away = absentOf(byName, presence, heldOf(meeting)).flatMap((absence) =>
          absence.substituteId ? [] : nameOf(absence.participationId),
        )
        const speakers = meeting.agenda
          .flatMap(({ speaker, reporterIds = [] }) => [...itemsOf(speaker), ...reporterIds.map(nameOf)])
          .filter((name) => listedNames.has(name))
        const coming = new Set(speakers.length > 0 ? comingTo(meeting, roster, presence, SCOPE_ROLES).map(nameOf) : [])
        return hitForAll([...new Set([...away, ...speakers.filter((name) => !coming.has(name))])], { meeting })
      })
    },
  },
})
