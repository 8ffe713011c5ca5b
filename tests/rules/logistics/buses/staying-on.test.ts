import { expect, test } from "vitest"
import { ridesOf, shuttlesOf } from "@/lib/logistics/buses/rules/shuttles"
import { meeting, NINE } from "@/tests/rules/workflows/readiness/clean-event"
import { room } from "@/tests/support/plain"
import { bus, contextOf, onLeave, run } from "./ground"

/** Two deputies ride to an opening that ends at ten, and the first has a further meeting. */
function ridesWith(minutesLater: number, { roomId = "大礼堂", runs = [], presence = new Map() } = {}) {
  const scopes = [{ role: "CHAIR", kind: "PERSON", ref: "", participationId: "g0-0" }]
  const next = { ...meeting("next", "主席团会议", "PRESIDIUM", NINE + 60 + minutesLater), scopes, roomId }
  const rooms = [room("大礼堂"), { ...room("远处"), venueName: "云溪宾馆" }]
  const plain = contextOf([2], { rooms, presence })
  const context = { ...plain, meetings: [...plain.meetings, next] }
  const seats = context.participants.map(({ id }) => ({ participationId: id, meetingId: null, busId: "b" }))
  const rides = ridesOf(shuttlesOf({ buses: [bus("b", 9)], runs: [run("b"), ...runs], seats }, context))
  return ["g0-0", "g0-1"].map((id) =>
    rides.filter(({ riders }) => riders.includes(id)).map(({ meeting, leg }) => `${meeting.id} ${leg}`),
  )
}
const BOTH = ["opening out", "opening back"]

test("a bus back leaves behind those whose next meeting there begins before they could return", () => {
  expect(ridesWith(20)).toEqual([["opening out"], BOTH])
})

test("they are not fetched for that meeting, and ride back after it", () => {
  expect(ridesWith(20, { runs: [run("b", "next")] })).toEqual([["opening out", "next back"], BOTH])
})

test("they ride if the meeting is hours later, elsewhere or missed, or if a bus fetches them in time", () => {
  expect(ridesWith(180)[0]).toEqual(BOTH)
  expect(ridesWith(20, { roomId: "远处" })[0]).toEqual(BOTH)
  expect(ridesWith(20, { presence: onLeave("g0-0", { meetingId: "next", from: null, to: null }) })[0]).toEqual(BOTH)
  expect(ridesWith(60, { runs: [run("b", "next", { before: 30 })] })[0]).toEqual([...BOTH, "next out", "next back"])
})
