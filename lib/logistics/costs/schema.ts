/** The parts of the costs whose sum the quota caps. They may offset each other. */
export const QUOTA_PARTS = ["lodging", "meals", "other"] as const
/** What is entered by hand for a meeting. `outside`: paid by the office beside the quota. */
export const MEETING_PARTS = [...QUOTA_PARTS, "outside"] as const
/** `guests`: what the guests of a visit owe. `collected`: what they have paid of that. */
export const COST_PARTS = [...MEETING_PARTS, "subsidy", "guests", "collected"] as const
export type CostPart = (typeof COST_PARTS)[number]

/**
 * `unbooked`: nights that are needed and have no room yet. `unchecked`: no money, but the number of people whom a settlement
 * leaves out for want of a check-in, by delegation, and under `subsidy` those of them who are paid by the day.
 */
export const LINE_KINDS = [
  "nights",
  "unbooked",
  "meals",
  "trips",
  "item",
  "subsidy",
  "correction",
  "unchecked",
] as const
export const STAGES = ["budget", "settlement"] as const
export type Stage = (typeof STAGES)[number]

export const MEETING_CLASSES = [1, 2, 3, 4] as const
export const MOST_COST_ITEMS = 200
export const MOST_CORRECTIONS = 200
export const MOST_QUOTAS = 200

/** Fen for a person and a day. */
export type QuotaParts = { readonly lodgingFen: number; readonly mealsFen: number; readonly otherFen: number }
export type Quota = QuotaParts & {
  readonly meetingClass: number
  /** An ISO day; "" for the quotas that come with the product. */
  readonly validFrom: string
  readonly mostPeople: number | null
  readonly mostDays: number | null
}

export type CostAccount = {
  readonly meetingClass: number
  readonly subsidyFen: number
  readonly personDays: number | null
}
export type CostItem = {
  readonly id: string
  readonly part: CostPart
  readonly title: string
  readonly budgetFen: number
  readonly actualFen: number | null
  readonly revision?: number
}
export type SubsidyClaim = { readonly participationId: string; readonly days: number | null }

/** `quantity`: nights of rooms, meals, trips or days; 0 where nothing is counted. */
export type CostLine = {
  readonly part: CostPart
  readonly kind: (typeof LINE_KINDS)[number]
  readonly title: string
  readonly quantity: number
  readonly fen: number
  readonly participationId?: string | null
  /** A settlement took it from the plan, for want of a bill, a count or a register. */
  readonly estimated?: boolean
  /** A correction that makes up for what the trips cost more or less since the settlement. */
  readonly ofTrips?: boolean
}

/** A budget or a settlement, signed or as things stand. */
export type CostFigures = {
  readonly people: number
  readonly personDays: number
  /** A settlement took the people of a day without a register from the plan. */
  readonly daysEstimated?: boolean
  readonly quota: QuotaParts | null
  readonly lines: readonly CostLine[]
}

type Signature = { readonly at: Date; readonly byName: string }
/** Signed figures. Their lines end with the corrections. */
export type CostStatement = Omit<CostFigures, "lines"> &
  Signature & { readonly id: string; readonly note: string; readonly lines: readonly (CostLine & Signature)[] }

/** The costs of an event that has an account. */
export type PlannedCosts = {
  readonly quota: Quota | null
  readonly budget: CostFigures
  /** What somebody costs who stays and eats like the others. */
  readonly personFen: number
  readonly days: number
  /** The hotels and sittings that are used and have no price. */
  readonly unpriced: readonly string[]
  readonly isSettled: boolean
}
/** Null for an event without an account. */
export type CostsPart = { readonly costs: PlannedCosts | null }
