import { blocksPublishing } from "@/lib/kernel/severity"
import type { Finding } from "../schema"

/** The ids of all meetings a finding concerns, each once. */
export const meetingsIn = (finding: Finding): Set<string> =>
  new Set([finding.a, ...(finding.b === null ? [] : [finding.b]), ...finding.pairs.flatMap((pair) => [pair.a, pair.b])])

/** The meetings with a finding that blocks publishing. */
export const blockedMeetings = (findings: readonly Finding[]): Set<string> =>
  new Set(findings.filter(blocksPublishing).flatMap((finding) => [...meetingsIn(finding)]))
