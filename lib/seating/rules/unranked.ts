import type { Participant } from "@/lib/core/people/schema"
import type { SeatingFinding } from "../schema"
import type { PlanToCheck, SeatedPerson } from "../schema/plan-to-check"
import { stagePeople } from "./stage-people"

/** Those of a row by precedence who have no rank: their places follow the list, which is a guess. One person needs none. */
export const unrankedIn = <P extends Pick<Participant, "rank">>(row: readonly P[]): P[] =>
  row.length < 2 ? [] : row.filter(({ rank }) => rank === null)

/**
 * Who sits by rank, on the stage or at the head of a table, and has none. Precedence is never guessed from titles, so the
 * order stands as that of the list until somebody enters the ranks.
 */
export function checkRanks(plan: PlanToCheck, sitting: readonly SeatedPerson[]): SeatingFinding[] {
  const { front, behind } = stagePeople(plan, new Map())
  const byStroke = plan.settings.behindOrder === "stroke" && front.length > 0
  const ranked = new Set((byStroke ? front : [...front, ...behind]).map(({ person }) => person.id))
  const row = sitting.filter(({ person }) => ranked.has(person.id))
  const without = new Set(unrankedIn(row.map(({ person }) => person)))
  const found = row.filter(({ person }) => without.has(person))
  if (found.length === 0) return []
  return [
    {
      code: "rostrum_unranked",
      severity: "warning",
      participationIds: found.map(({ person }) => person.id),
      seatIds: found.map(({ seat }) => seat.id),
      count: found.length,
      names: { list: found.slice(0, 5).map(({ person }) => person.name) },
    },
  ]
}
