import { RRuleTemporal } from "rrule-temporal"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Zone } from "@/lib/kernel/zoned"
import { MAX_OCCURRENCES } from "../schema"
import { ruleOf, ruleParts, untilWall } from "./rule-text"
import { atWall, wallPlus } from "./wall"

/**
 * One time given by a rule. `recurrenceId`: its start in local wall time. `gap`: a clock change skips this time; `from`
 * is then the first minute after it. `repeated`: its start or end occurs twice, and nobody has chosen which is meant.
 */
export type RuleOccurrence = { recurrenceId: string; from: number; to: number; gap: boolean; repeated?: boolean }

export type RuleRefusal =
  | { readonly code: "bad_rule"; readonly rule: string }
  | { readonly code: "rule_never"; readonly rule: string }
  | { readonly code: "rule_without_end"; readonly rule: string }
  | { readonly code: "too_many_occurrences"; readonly count: number; readonly most: number }
  | { readonly code: "too_far_ahead"; readonly days: number }

export type RuleInput = {
  rule: string
  /** The first possible start: "2027-01-12T09:00". It counts only if the rule includes this day. */
  startsLocal: string
  /** Length in minutes on the wall clock. */
  minutes: number
  zone: Zone
}

const compact = (wall: string): string => `${wall.replace(/[-:]/g, "")}00Z`

/** The starts of a rule in wall time, none later than `last`. Stops at one more than `most`. */
function starts(
  rule: string,
  startsLocal: string,
  lastWall: string,
  most: number,
): { walls: string[]; beyond: boolean } | null {
  const walls: string[] = []
  let beyond = false
  try {
    // Expanded on the wall clock (as if it were UTC), so that clock changes neither shift nor drop occurrences.
    const made = new RRuleTemporal({
      rruleString: `DTSTART:${compact(startsLocal)}\nRRULE:${rule}`,
      maxIterations: 4000,
    })
    made.all((date) => {
      const wall = date.toString().slice(0, 16)
      beyond = wall > lastWall
      if (!beyond) walls.push(wall)
      return !beyond && walls.length <= most
    })
  } catch (error) {
    // The rule asks for a day that never comes (30 February) or too rarely.
    return /iterations|evaluations/i.test((error as Error).message) ? { walls, beyond } : null
  }
  return { walls, beyond }
}

/**
 * All times given by a rule (RFC 5545), always at the same local time. Refusals: bad_rule, rule_without_end (neither
 * COUNT nor UNTIL), too_many_occurrences, too_far_ahead (more than `days` after `now`), rule_never.
 */
export function expandRule(
  { rule, startsLocal, minutes, zone }: RuleInput,
  ahead: { now: number; days: number },
  most = MAX_OCCURRENCES,
): Outcome<RuleOccurrence[], RuleRefusal> {
  const parts = ruleParts(rule)
  if (!parts) return refuse({ code: "bad_rule", rule })
  const count = Number(parts.get("COUNT") ?? 0)
  if (count > most) return refuse({ code: "too_many_occurrences", count, most })
  const until = parts.get("UNTIL")
  if (count === 0 && until === undefined) return refuse({ code: "rule_without_end", rule })
  const plain = new Map(parts)
  if (until !== undefined) {
    const wall = untilWall(until, zone)
    if (wall === null) return refuse({ code: "bad_rule", rule })
    plain.set("UNTIL", `${wall.replace("Z", "")}Z`)
  }
  const lastWall = new Date((ahead.now + (ahead.days + 1) * 1440) * 60_000).toISOString().slice(0, 16)
  const found = starts(ruleOf(plain), startsLocal, lastWall, most)
  if (!found) return refuse({ code: "bad_rule", rule })
  if (found.beyond) return refuse({ code: "too_far_ahead", days: ahead.days })
  if (found.walls.length > most) return refuse({ code: "too_many_occurrences", count: found.walls.length, most })
  if (found.walls.length === 0) return refuse({ code: "rule_never", rule })
  const occurrences = found.walls.flatMap((recurrenceId): RuleOccurrence[] => {
    const start = atWall(recurrenceId, zone)
    const end = atWall(wallPlus(recurrenceId, minutes), zone)
    if (!start || !end) return []
    return [{ recurrenceId, from: start.at, to: Math.max(end.at, start.at + 1), gap: start.gap }]
  })
  return accept(occurrences)
}
