import type { Finding } from "../schema"
import { CONFLICT_CHECKS, ruleOf } from "./severity"

/** What the conflicts that one step solves have in common: a missing list, a room, a day, a meal. A clash stands alone. */
export function causeOf(finding: Finding): string | undefined {
  const code = ruleOf(finding)
  if (finding.kind === "day_off") return `${code}:${finding.roomId ?? finding.day}`
  if (finding.kind === "break_too_short") return `${code}:${finding.meal}`
  if (CONFLICT_CHECKS[code].part !== "fit") return undefined
  return "roomId" in finding ? `${code}:${finding.roomId}` : code
}
