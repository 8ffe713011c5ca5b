import { expect, test } from "vitest"
import { isStopPassed, type Presumption } from "@/lib/cars/cars/rules/passed"
import type { Stop, TripState } from "@/lib/cars/cars/schema/trip"

const stops: Stop[] = [
  { requestId: "a", leg: "OUT", kind: "PICK_UP", placeId: "", at: 10 },
  { requestId: "b", leg: "OUT", kind: "PICK_UP", placeId: "", at: 20 },
  { requestId: "a", leg: "OUT", kind: "DROP_OFF", placeId: "", at: 30 },
  { requestId: "b", leg: "OUT", kind: "DROP_OFF", placeId: "", at: 40 },
]

test.each<[TripState, number[], Presumption | undefined, number[]]>([
  ["DONE", [], undefined, [10, 20, 30, 40]],
  ["UNDER_WAY", [], undefined, []],
  ["UNDER_WAY", [30], undefined, [10, 30]],
  ["PLANNED", [], { minute: 25 }, []],
  ["UNDER_WAY", [], { minute: 25 }, [10, 20]],
  ["PLANNED", [], { minute: 25, trouble: "late" }, [10, 20]],
  ["UNDER_WAY", [10], { minute: 35, trouble: "late" }, [10]],
  ["UNDER_WAY", [10], { minute: 35, trouble: "failed" }, [10, 20]],
  ["UNDER_WAY", [40], { minute: 45, trouble: "failed" }, [10, 20, 30, 40]],
  ["UNDER_WAY", [40], { minute: 45, trouble: "failed", mayBeLeftBehind: true }, [20, 40]],
])("a trip that is %s with ticks at %j, presuming %j, has passed %j", (state, ticked, presumption, passed) => {
  const trip = { state, stops, ticks: stops.filter(({ at }) => ticked.includes(at)) }
  expect(stops.filter((stop) => isStopPassed(trip, stop, presumption)).map(({ at }) => at)).toEqual(passed)
})
