/** A request for a car to a meeting of the event. `isBehind`: the meeting has moved or is cancelled since. */
export type MeetingCar = {
  readonly meetingId: string
  readonly who: string
  readonly at: number
  readonly served: boolean
  readonly isBehind: boolean
}
export type CarsPart = { readonly cars: readonly MeetingCar[] }

/** Cars belong to the office, so an event file has none. */
export const carsFacts = {
  reads: {},
  of: (_rows: object, _earlier: object, known: readonly MeetingCar[] = []): CarsPart => ({ cars: known }),
}
