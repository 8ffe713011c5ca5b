import type { Finding } from "@/lib/core/findings/schema"

/** The number of people without a seat in all meetings with a seating plan. */
export const unseatedIn = (findings: readonly Finding[]): number =>
  findings.reduce(
    (sum, finding) => sum + (finding.code === "without_seat" ? Number(finding.sentence.values.count) : 0),
    0,
  )
