import { byGravity, isShown, milder, SEVERITY_CHOICES, type Severity, type SeverityChoice } from "@/lib/kernel/severity"
import { type Check, type CheckSet, type Finding, type Found, OFFICE_PRACTICE } from "../schema"
import type { EndedPart } from "./ended"

/** Code of a check → the severity chosen by the office or an event. */
export type ChosenSeverities = Readonly<Partial<Record<string, SeverityChoice>>>

/**
 * Declares the checks of a noun. Does not compile when a part is missing, or when the rule can find a code that no
 * check describes.
 */
export const defineChecks = <Snapshot extends object, const Code extends string>(
  set: CheckSet<Snapshot, Code>,
): CheckSet<Snapshot, Code> => set

/**
 * The severity of a finding: the chosen one, else the rule's own, else the default of the check. Never graver than
 * `atMost`.
 */
export function severityOf(
  found: Pick<Found, "code" | "severity" | "atMost">,
  check: Check,
  chosen: ChosenSeverities,
): SeverityChoice {
  const choice = chosen[found.code] ?? found.severity ?? check.severity
  return found.atMost ? milder(choice, found.atMost) : choice
}

const gravestOf = ({ judgeSaving }: Pick<CheckSet<never>, "judgeSaving">): Severity =>
  judgeSaving ? "blocksSaving" : "blocksPublishing"

const byTime = (a: Finding, b: Finding): number =>
  (a.at ?? Number.POSITIVE_INFINITY) - (b.at ?? Number.POSITIVE_INFINITY) || 0

/**
 * Runs the checks on a snapshot. Hidden findings are left out, and so are those that concern only meetings that are over.
 * A conflict stays until its meetings are closed, so that a schedule with past dates is not reported as free of conflicts.
 * The gravest come first, then by time. Checks that need a missing part of the snapshot are skipped.
 */
export function findAll<Snapshot extends object>(
  sets: readonly CheckSet<Snapshot>[],
  snapshot: Partial<Snapshot> & EndedPart,
  chosen: ChosenSeverities,
): Finding[] {
  const isWhole = (part: Partial<Snapshot>, needs: readonly (keyof Snapshot)[]): part is Snapshot =>
    needs.every((need) => part[need] !== undefined)
  const { closedIds, endedIds = closedIds }: EndedPart = snapshot
  const isObsolete = ({ meetingIds, outlastsClose }: Found, overIds: readonly string[] = []): boolean =>
    !outlastsClose && meetingIds.length > 0 && meetingIds.every((id) => overIds.includes(id))
  const findings = sets.flatMap((set) => {
    if (!isWhole(snapshot, set.needs)) return []
    return set.find(snapshot).flatMap((found): Finding[] => {
      const check = set.checks[found.code]
      if (!check) throw new Error(`${set.noun} finds “${found.code}” but has no such check`)
      const severity = milder(severityOf(found, check, chosen), gravestOf(set))
      if (!isShown(severity) || isObsolete(found, set.judgeSaving ? closedIds : endedIds)) return []
      const { atMost: _, outlastsClose: __, ...finding } = found
      const source = found.source ?? check.source ?? OFFICE_PRACTICE
      const mendedAt = found.mendedAt ?? check.mendedAt
      const page = set.pages?.[mendedAt]
      return [
        {
          ...finding,
          noun: set.noun,
          severity,
          mendedAt,
          mendPath: page?.path?.({ ...found, meetingId: found.meetingIds[0] ?? "" }) ?? mendedAt,
          source,
          area: found.area ?? check.area ?? page?.area ?? "venue",
        },
      ]
    })
  })
  return findings.sort((a, b) => byGravity(a, b) || byTime(a, b))
}

/** One row of a settings page: a check with the severity that applies when nothing is chosen there. */
export type CheckLine = {
  readonly noun: string
  readonly code: string
  readonly below: SeverityChoice
  readonly choices: readonly SeverityChoice[]
}

/** All checks by noun, with their chosen or default severity. */
export const checkLines = (
  sets: readonly Pick<CheckSet<never>, "noun" | "checks" | "judgeSaving">[],
  chosen: ChosenSeverities = {},
): CheckLine[] =>
  sets.flatMap((set) => {
    const gravest = gravestOf(set)
    const choices = SEVERITY_CHOICES.filter((choice) => milder(choice, gravest) === choice)
    return Object.entries(set.checks).map(([code, { severity }]) => {
      const below = milder(chosen[code] ?? severity, gravest)
      return { noun: set.noun, code, below, choices }
    })
  })
