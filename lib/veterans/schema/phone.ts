// The bundle of a phone takes this file, so it has no schemas.

import type { Leg, TransportNeeds } from "@/lib/cars/cars/schema/request"
import type { Progress } from "@/lib/cars/cars/schema/trip"

/** "" = nothing has been reported. */
export const STOP_RESULTS = ["", "visited", "declined", "notMet"] as const
export type StopResult = (typeof STOP_RESULTS)[number]
export const LONGEST_WISH = 150
export const LONGEST_NOTE = 200

/** A car that fetches somebody or takes them home. `minute`: the pick-up, after midnight. */
export type Car = {
  readonly leg: "OUT" | "BACK"
  readonly minute: number
  readonly vehicle: string
  readonly driver: string
  readonly phone: string
}

/** Where somebody of a check-up is. `examined`: and not yet home. `off`: they do not come, and are at home. `lapsed`: their day has passed without a report. `unplanned`: they have no day yet. */
export type Stage = "toFetch" | "ownWay" | "fetched" | "examined" | "home" | "off" | "lapsed" | "unplanned"

/** What the head of a check-up counts. It shows those in the car home apart, and those without a car once more. */
export const FIGURES = [
  "toFetch",
  "ownWay",
  "fetched",
  "examined",
  "homeward",
  "home",
  "off",
  "lapsed",
  "unplanned",
  "carless",
] as const

/** What the clerk or a companion reports of somebody's way to a check-up and home. `longer` comes with a time. `ownWay` is for all that is not yet driven. */
export const WAY_CHANGES = [
  "fetched",
  "notFetched",
  "home",
  "notHome",
  "ownWay",
  "ownWayThere",
  "ownWayHome",
  "byCar",
  "longer",
] as const
export type WayChange = (typeof WAY_CHANGES)[number]

/** The way to a check-up and home, as the cars know it. */
export type Way = {
  /** What is not yet driven needs a car of the office. */
  readonly byCar: boolean
  /** They do without one this time only. */
  readonly ownWay: boolean
  /** The one leg that they make by themselves this time. */
  readonly ownLeg?: Leg
  /** Their day is over, or the round's last if they have none. */
  readonly isPast?: boolean
  /** They have no day. */
  readonly isUnplanned?: boolean
  /** Null: that leg has no car. */
  readonly out: Progress | null
  readonly back: Progress | null
  /** The legs that are over only because their trip is: nobody has seen this person get in. */
  readonly implied: readonly Leg[]
  /** When they want to start home, after midnight. */
  readonly backMinute: number | null
}

/** What a team knows of a stop, on paper and on the phone. Only these fields leave the office with it. */
export type StopCard = {
  readonly personId: string
  readonly name: string
  /** A living spouse. */
  readonly spouse: string
  /** Only of a surviving spouse: the name of the one who died, or "". */
  readonly survives?: string
  readonly phone: string
  readonly address: string
  readonly area: string
  readonly household: string
  readonly wishes: string
  readonly bring: readonly string[]
  readonly day: string
  /** The car of the team on that day, if it goes by car. Null: it has none yet. */
  readonly teamCar?: Car | null
  /** Its place in the day, from 1, and the time after midnight. */
  readonly number: number
  readonly minute: number | null
  readonly result: StopResult
  /** Null: no car is wanted. */
  readonly cars: readonly Car[] | null
  /** Of a check-up. */
  readonly way?: Way
  readonly needs?: TransportNeeds
  /** What they last asked for. */
  readonly lastWish: { readonly text: string; readonly done: boolean } | null
}

/** The page of a team's phone. Phones keep it across releases: only add to it. */
export type TeamView = {
  readonly title: string
  readonly team: string
  readonly zone: string
  readonly checkUp: boolean
  readonly closed: boolean
  readonly stops: readonly StopCard[]
  /** Those who were planned for this team, and are not to be visited any more. */
  readonly calledOff: readonly { readonly personId: string; readonly name: string; readonly died: boolean }[]
}
