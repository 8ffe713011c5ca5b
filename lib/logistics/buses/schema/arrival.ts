/** The origin of the requests for cars that pick-ups make. */
export const PICK_UP_ORIGIN = "pickUp"

/** 抵达. Instants are minutes since the epoch. */
export type Arrival = {
  readonly participationId: string
  /** By the timetable. */
  readonly due: number
  readonly lateMinutes: number
  /** With the delay. */
  readonly at: number
  readonly station: string
  /** 车次 or 航班: G1234. */
  readonly service: string
  /** Where the car takes them. "": to their hotel. */
  readonly destination: string
  /** How many come along. */
  readonly along: number
  /** Whether a car has to fetch them. */
  readonly fetched: boolean
  /** What their receipt said when this was entered, so that a newer receipt is noticed. */
  readonly receiptText: string
  /** The pick-up that the dispatcher has for them; "" before that. It begins with the id of the event. */
  readonly pickUpKey: string
}

/** What keeps a receipt from being entered without a look. */
export type ArrivalDoubt = "no_day" | "no_time" | "night" | "outside_event" | "no_station"

/** An arrival as a receipt words it, and as far as that can be read. */
export type ReceiptArrival = Pick<Arrival, "participationId" | "station" | "service" | "along"> & {
  readonly text: string
  readonly due: number | null
  readonly doubt: ArrivalDoubt | null
}

/** 接站: those who are fetched together, earliest first. `at`: when the last of them arrives. */
export type PickUp = {
  readonly key: string
  readonly station: string
  readonly destination: string
  readonly at: number
  readonly heads: number
  readonly arrivals: readonly Arrival[]
}
