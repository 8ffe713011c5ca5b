import type { SeverityChoice } from "@/lib/kernel/severity"

/** What the first release called the severities. */
const RENAMED = new Map<unknown, SeverityChoice>([
  ["refuse", "blocksSaving"],
  ["block", "blocksPublishing"],
  ["warn", "warning"],
  ["ignore", "hidden"],
])

/** Converts the parsed JSON of a seating plan file of any release to today's form, in place. */
export function upgradePlanFile(written: unknown): void {
  const severities: Record<string, unknown> = Object(Object(Object(written).customs).severities)
  for (const [code, name] of Object.entries(severities)) {
    const renamed = RENAMED.get(name)
    if (renamed) severities[code] = renamed
  }
}
