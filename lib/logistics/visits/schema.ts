import type { Participant } from "@/lib/core/people/schema"
import type { Interval } from "@/lib/kernel/interval"
import type { CostLine } from "@/lib/logistics/costs/schema"
import type { Lodged } from "@/lib/logistics/lodging/rules/nights"

/** 公务接待, and 视察 by the congress's own deputies. */
export const VISIT_KINDS = ["reception", "inspection"] as const
export type VisitKind = (typeof VISIT_KINDS)[number]
/** `call`: a telephone record, until the letter arrives. */
export const LETTER_KINDS = ["letter", "call"] as const
export const APPROVAL_STATES = ["asked", "approved", "returned"] as const
export type ApprovalState = (typeof APPROVAL_STATES)[number]
export type VisitState = ApprovalState | "preparing" | "settled" | "cancelled"

/** The parts that people have in a visit, each with its category on the event's list. */
export const SIDES = { guest: "INVITED", deputy: "DEPUTY", host: "OBSERVER" } as const
export type Side = keyof typeof SIDES

export const MOST_VISIT_PEOPLE = 200
export const MOST_STOPS = 100
export const MOST_VISIT_RIDES = 50
export const MOST_STANDARDS = 50
export const LARGEST_LETTER_MB = 10
/** The `originKind` of its requests for cars. Their key is the id of the event. */
export const RIDE_ORIGIN = "visit"

export type ReceptionStandard = {
  /** An ISO day; "" for the one that comes with the product. */
  readonly validFrom: string
  readonly breakfastFen: number
  readonly lunchFen: number
  readonly dinnerFen: number
  readonly fewerHosts: boolean
}

export type VisitPerson = Pick<Participant, "id" | "personId" | "name" | "sex" | "unit" | "post">

/** `extra`: drivers and other staff at table. `served`: how many really ate. */
export type VisitMeal = {
  readonly working: boolean
  readonly priceFen: number
  readonly extra: number
  readonly served: number | null
}

export type VisitStop = Interval & {
  readonly id: string
  readonly title: string
  readonly place: string
  readonly note: string
  /** The hosts and deputies who take part, in the order of the list. */
  readonly attendees: readonly VisitPerson[]
  readonly meal: VisitMeal | null
  readonly revision: number
}

export type VisitLetter = {
  readonly kind: (typeof LETTER_KINDS)[number]
  readonly number: string
  readonly datedOn: string
  readonly guests: number
  readonly fileName: string
}

type VisitApproval = {
  readonly state: ApprovalState
  readonly approverName: string
  readonly askedByName: string
  /** Who entered an approval that was signed on paper. */
  readonly enteredByName: string
  readonly selfApproved: boolean
  readonly opinion: string
  /** An ISO instant. */
  readonly decidedAt: string | null
  readonly visitors: number
  readonly officeFen: number
}

/** What only an installation knows of a visit. `busy`: what else takes the time of its people. `rides`: when cars are asked for. */
export type VisitSurroundings = {
  readonly standard: ReceptionStandard
  readonly busy: readonly (Interval & { readonly personId: string; readonly title: string })[]
  /** The ids of the persons on its list who have died, or have no mandate on its last day. */
  readonly gone: readonly string[]
  /** The persons who lead the office, in their order. */
  readonly leaderIds?: readonly string[]
  readonly trips: readonly { readonly purpose: string; readonly fen: number }[]
  readonly rides: readonly { readonly at: number; readonly route: string }[]
}

export type Visit = VisitSurroundings & {
  readonly kind: VisitKind
  readonly unit: string
  readonly purpose: string
  readonly contact: string
  readonly handlerName: string
  readonly revision: number
  readonly state: VisitState
  readonly letter: VisitLetter | null
  readonly approval: VisitApproval | null
  /** The guests of a reception, or the deputies of an inspection. */
  readonly visitors: readonly VisitPerson[]
  readonly hosts: readonly VisitPerson[]
  /** By time. */
  readonly stops: readonly VisitStop[]
  readonly stays: readonly Lodged[]
  /** Its costs as they stand. */
  readonly lines: readonly CostLine[]
  /** What the guests still have to pay, corrections included. */
  readonly owedFen: number
}
/** Null for any other event. */
export type VisitPart = { readonly visit: Visit | null }
