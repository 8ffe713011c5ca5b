import type { Interval, Minutes } from "@/lib/kernel/interval"

/** A way that the office typed. It holds in both directions, unless the other direction is typed too. */
export type Way = { readonly from: string; readonly to: string; readonly minutes: number; readonly metres: number }

/** Minutes and metres from each place (row) to each place (column), null where no way is known. `travelOf` makes it. */
export type Travel = {
  readonly places: readonly string[]
  readonly minutes: readonly (readonly (number | null)[])[]
  readonly metres: readonly (readonly (number | null)[])[]
}

/** What a trip costs, in fen. It gives the ways out their prices. */
export type Tariff = { readonly perKilometre: number; readonly perHour?: number; readonly perTrip?: number }

/** A car with its driver. It is at its base at `from`, and must be back there by `to`. */
export type Vehicle = {
  readonly id: string
  /** Seats for passengers. */
  readonly seats: number
  readonly base: string
  readonly from: Minutes
  readonly to: Minutes
  /** When it cannot drive: a repair, a breakdown, the driver's leave. It is at its base before and after. */
  readonly away?: readonly Interval[]
  /** The longest time from first leaving the base to the last return, between two times away. */
  readonly maxMinutes?: number
  readonly tariff?: Tariff
  /** It gets only what no other car can take, as befits a hired car. */
  readonly lastResort?: boolean
}

/** Getting in or out begins between `from` and `to`, both included, and takes `service` minutes. */
export type Stop = {
  readonly place: string
  readonly from: Minutes
  readonly to: Minutes
  readonly service?: number
  /** The best time within the window. */
  readonly wish?: Minutes
}

/** One ride. `maxRide` counts from the end of getting in to the beginning of getting out. */
export type Leg = { readonly pickUp: Stop; readonly dropOff: Stop; readonly maxRide?: number }
export type LegName = "out" | "back"

/** A request is served whole or not at all. The way back may be in another car, unless the car waits. */
export type RideRequest = {
  readonly id: string
  /** How many people ride. */
  readonly load: number
  readonly out: Leg
  readonly back?: Leg
  /** The car stays where it set the passengers down until they return. */
  readonly carWaits?: boolean
  /** Nobody else is in the car. */
  readonly alone?: boolean
  /** Only requests of the same group share a car. Those without a group are a group too. */
  readonly group?: string
  /** Requests with which it never shares. */
  readonly notWith?: readonly string[]
  /** Requests with which sharing was agreed, whatever either says otherwise. */
  readonly alsoWith?: readonly string[]
  /** Only these vehicles may take it. */
  readonly vehicles?: readonly string[]
  /** From 0 (the default) to 3, also between whole numbers. If cars are short, the higher one is served. */
  readonly priority?: number
  /** In place of `priority`: a higher standing is served, however many of a lower one go without for it. */
  readonly standing?: number
  /** Its riders have set out, so its promise holds also where `promisesYield`. */
  readonly begun?: boolean
}

/** The office's rules. Each is off when it is left out. */
export type DispatchRules = {
  /** An empty car stands ready this many minutes before a pick-up away from where it is. */
  readonly readyMinutes?: number
  /** An empty car that would stand longer than this away from its base drives back in between. */
  readonly longestIdle?: number
  /** After at most `after` minutes at the wheel, the driver rests for `minutes`. See `LEGAL_REST`. */
  readonly rest?: { readonly after: number; readonly minutes: number }
}

/** Four hours at the wheel, then twenty minutes of rest (道路交通安全法实施条例, article 62, item 7). */
export const LEGAL_REST = { after: 240, minutes: 20 } as const

export type TripStop = {
  readonly request: string
  readonly leg: LegName
  readonly kind: "pickUp" | "dropOff"
  readonly place: string
  readonly begin: Minutes
}

/** What is stored of a trip: a car leaves its base, makes its stops and is back. The trips of a car never overlap. */
export type PromisedTrip = {
  readonly vehicle: string
  readonly leaves: Minutes
  readonly returns: Minutes
  readonly stops: readonly TripStop[]
  /** Under way, finished or pinned: it stays as it is whatever the rules say, and nobody joins it. */
  readonly fixed?: boolean
}

export type Trip = PromisedTrip & {
  readonly metres: number
  /** The part of `metres` without passengers. */
  readonly emptyMetres: number
  /** The driver's rests that the rule asks for, each on the way to the stop of this index (or, past the last, home). */
  readonly restsBefore: readonly number[]
}

/** A day to plan. All of it is plain data, which can go to a browser or another process. */
export type DispatchProblem = {
  readonly travel: Travel
  readonly vehicles: readonly Vehicle[]
  readonly requests: readonly RideRequest[]
  readonly rules?: DispatchRules
  /** The trips as they stand. Their cars and pick-up times are promises, which move as little as possible. */
  readonly previous?: readonly PromisedTrip[]
  /** A request of a higher `standing` may take the car that was promised to a lower one. */
  readonly promisesYield?: boolean
  /** No car sets out for something new before this. */
  readonly now?: Minutes
  /** Cars that could be hired. Only ways out use them. */
  readonly forHire?: readonly Vehicle[]
}

/** What is wrong with a request by itself. The other requests are planned all the same. */
export type RequestFault =
  | { readonly code: "bad_number" | "duplicate_id" | "no_vehicle" | "in_the_past" | "back_before_out" }
  | { readonly code: "no_travel_time"; readonly from: string; readonly to: string }
  | { readonly code: "window_reversed"; readonly leg: LegName; readonly kind: TripStop["kind"] }
  | { readonly code: "group_too_large"; readonly load: number; readonly seats: number }
  /** The drive `needs` more minutes than the windows, or than the longest ride, allow (`has`). */
  | { readonly code: "too_little_time" | "ride_limit"; readonly needs: number; readonly has: number }

/** Why one car cannot take a request. `requests` are those that stand in the way. */
export type Obstacle =
  | { readonly code: "not_allowed" | "off_duty" | "out_of_reach" | "needs_rest" }
  | { readonly code: "too_few_seats"; readonly load: number; readonly seats: number }
  | { readonly code: "may_not_share" | "full" | "ride_too_long" | "car_waits"; readonly requests: readonly string[] }
  /** The car is on other trips from `from` to `to`. */
  | { readonly code: "busy"; readonly requests: readonly string[]; readonly from: Minutes; readonly to: Minutes }

export type UnservedReason =
  | RequestFault
  | { readonly code: "no_car"; readonly cars: readonly { readonly vehicle: string; readonly obstacle: Obstacle }[] }

export type Ride = { readonly vehicle: string; readonly pickUp: Minutes; readonly dropOff: Minutes }

/** A ride that differs from `previous`: new (`before` is null), lost (`after` is null), or with another car or time. */
export type RideChange = {
  readonly request: string
  readonly leg: LegName
  readonly before: Ride | null
  readonly after: Ride | null
}

/** All trips of the day, the fixed ones included, and how they differ from `previous`. */
export type DayTrips = {
  readonly trips: readonly Trip[]
  readonly metres: number
  readonly changes: readonly RideChange[]
}

export type DispatchPlan = DayTrips & {
  readonly unserved: readonly { readonly request: string; readonly reason: UnservedReason }[]
}

/**
 * A way to serve a request after all. `as_asked`: it fits without a concession. `share`: with `sharesWith`, perhaps at another
 * time. `shift`: at another time. `shift_other`: `other` rides at another time. `release`: the car does not wait for it, or for
 * `other`. `longer_ride`: beyond its longest ride. `hire`: in a car of `forHire`.
 */
export type WayOut = DayTrips & {
  readonly kind: "as_asked" | "share" | "shift" | "shift_other" | "release" | "longer_ride" | "hire"
  /** The car of the way out. */
  readonly vehicle: string
  readonly sharesWith: readonly string[]
  readonly other: string | null
  /** By how many minutes the request, or `other`, rides later (or, below zero, earlier) than was asked. */
  readonly shift: Readonly<Record<LegName, number>>
  /** What the day costs more, in whole fen, and how much farther the cars drive. */
  readonly price: number
  readonly extraMetres: number
  /** The requests that give way, as they must be stored with `trips`. */
  readonly requests: readonly RideRequest[]
}

/** A plan, and the ways out for each request that it does not serve. Each way out starts from that plan. */
export type Proposal = DispatchPlan & {
  readonly waysOut: readonly { readonly request: string; readonly ways: readonly WayOut[] }[]
}
