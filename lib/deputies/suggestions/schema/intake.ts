/** 大会期间, 闭会期间, and a year that is known only from a ledger. */
export const INTAKE_KINDS = ["session", "between", "ledger"] as const
type IntakeKind = (typeof INTAKE_KINDS)[number]

/** Signers of a motion from the county up (地方组织法 art. 22). A township needs 5. */
export const LEGAL_SIGNERS = 10

export type Intake = {
  readonly id: string
  readonly title: string
  readonly year: number
  readonly kind: IntakeKind
  readonly eventId: string | null
  readonly bodyId: string | null
  readonly motionDeadline: Date | null
  readonly closesAt: Date | null
  readonly signersNeeded: number
}

/** Somebody on the list of an intake. `inOffice`: they hold their mandate and may exercise it. */
export type ListedDeputy = {
  readonly personId: string
  readonly name: string
  readonly delegation: string
  readonly unit: string
  readonly post: string
  readonly inOffice: boolean
}
