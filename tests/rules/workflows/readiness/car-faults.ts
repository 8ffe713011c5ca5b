import { cleanEvent } from "./clean-event"

/** The clean event with a car for each meeting, wanted within the hour. */
export function cleanCars() {
  const event = cleanEvent()
  const car = { who: "崔毅", at: event.now + 60, served: true, isBehind: false }
  return { ...event, cars: event.plan.meetings.map(({ id }) => ({ ...car, meetingId: id })) }
}

const inCar =
  (change: object) =>
  ({ cars }: ReturnType<typeof cleanCars>, n: number) =>
    Object.assign(cars[n % cars.length] ?? {}, change)

export const CAR_FAULTS = { car_lacking: inCar({ served: false }), car_behind_meeting: inCar({ isBehind: true }) }
