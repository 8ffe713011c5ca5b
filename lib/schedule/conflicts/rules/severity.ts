import type { Check } from "@/lib/core/findings/schema"
import { isShown, milder, type Severity, type SeverityChoice } from "@/lib/kernel/severity"
import type { ConflictSettings, Finding, FindingKind } from "../schema"

/** The facts about one kind of conflict. Whatever distinguishes kinds asks here. */
type ConflictCheck = Check & {
  /** The part of the engine that finds it. Parts that cannot block saving are skipped before a change is saved. */
  readonly part: "rooms" | "people" | "fit" | "tree" | "order" | "meals"
  /** What can solve it. */
  readonly solvedBy: readonly ("room" | "time")[]
  /** The lists without which a schedule read from a file cannot be judged. */
  readonly needs?: readonly ("rooms" | "roster")[]
  /** Applies to sessions only, not to other programmes. */
  readonly sessionsOnly?: true
}

/** A check of the schedule. Its findings are fixed on the schedule page. */
const check = (severity: SeverityChoice, facts: Omit<ConflictCheck, keyof Check>): ConflictCheck => ({
  severity,
  mendedAt: "schedule",
  area: facts.part === "people" ? "people" : facts.part === "meals" ? "logistics" : "venue",
  ...facts,
})

const [ROOM, TIME, EITHER] = [["room"], ["time"], ["room", "time"]] as const

/**
 * The rules of the conflict engine. A plan that cannot be carried out blocks publishing. Two meetings in one room block
 * saving (the ledger refuses them as well). Everything else is a warning.
 */
export const CONFLICT_CHECKS: Readonly<Record<FindingKind, ConflictCheck>> = {
  room_taken: check("blocksSaving", { part: "rooms", solvedBy: EITHER }),
  person_twice: check("blocksPublishing", { part: "people", solvedBy: TIME }),
  travel_too_short: check("blocksPublishing", { part: "people", solvedBy: TIME, needs: ["rooms"] }),
  room_too_small: check("blocksPublishing", { part: "fit", solvedBy: ROOM, needs: ["rooms", "roster"] }),
  room_closed: check("blocksPublishing", { part: "fit", solvedBy: EITHER, needs: ["rooms"] }),
  child_outside_parent: check("blocksPublishing", { part: "tree", solvedBy: TIME }),
  child_against_parent: check("blocksPublishing", { part: "tree", solvedBy: TIME }),
  no_room: check("warning", { part: "fit", solvedBy: ROOM, needs: ["rooms"], sessionsOnly: true }),
  people_unknown: check("warning", { part: "fit", solvedBy: [], needs: ["roster"], sessionsOnly: true }),
  equipment_missing: {
    ...check("blocksPublishing", { part: "fit", solvedBy: ROOM, needs: ["rooms"] }),
    area: "equipment",
  },
  order_broken: check("blocksPublishing", { part: "order", solvedBy: TIME, sessionsOnly: true }),
  break_too_short: check("warning", { part: "meals", solvedBy: TIME, sessionsOnly: true }),
  day_off: check("warning", { part: "fit", solvedBy: TIME, sessionsOnly: true }),
  room_unconfirmed: check("blocksPublishing", { part: "fit", solvedBy: ROOM, needs: ["rooms"] }),
}

/** The chosen severity of a kind, or its default. */
export const severityIn = (settings: ConflictSettings | undefined, kind: FindingKind): SeverityChoice =>
  settings?.severities?.[kind] ?? CONFLICT_CHECKS[kind].severity

/**
 * The rule that decides the severity of a finding: a room closed for the day counts like a room closed at that hour.
 */
export const ruleOf = (finding: { kind: FindingKind; reason?: string }): FindingKind =>
  finding.kind === "day_off" && finding.reason === "closed" ? "room_closed" : finding.kind

/** The chosen severity, limited by `atMost`; null = hidden. */
export function judgedSeverity(choice: SeverityChoice, atMost: Severity = "blocksSaving"): Severity | null {
  const severity = milder(choice, atMost)
  return isShown(severity) ? severity : null
}

/** The findings that are not hidden. */
export const visibleFindings = (found: readonly Finding[], settings: ConflictSettings | undefined): Finding[] =>
  found.filter((finding) => isShown(severityIn(settings, ruleOf(finding))))
