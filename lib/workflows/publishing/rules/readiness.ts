import { blocksPublishing, type Severity } from "@/lib/kernel/severity"

type Judged = { readonly severity: Severity; readonly waived: object | null }

export type Readiness<F> = {
  /** Must be solved or waived before the plan can be proposed. */
  blockers: F[]
  warnings: F[]
  waived: F[]
}

/** Splits findings into those that block publishing, the other open ones, and waived ones. */
export function readinessOf<F extends Judged>(findings: readonly F[]): Readiness<F> {
  const open = findings.filter(({ waived }) => waived === null)
  return {
    blockers: open.filter(blocksPublishing),
    warnings: open.filter((finding) => !blocksPublishing(finding)),
    waived: findings.filter(({ waived }) => waived !== null),
  }
}
