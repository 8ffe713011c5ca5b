import { beforeAll, expect, it } from "vitest"
import type { Participant } from "@/lib/core/people/schema"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { defaultConstraints } from "@/lib/seating/rules/constraints/defaults"
import { seatHall } from "@/lib/seating/rules/seat-hall"
import { type SeatHallInput, seatingSettings } from "@/lib/seating/schema"
import { constraint } from "@/lib/seating/schema/constraint"
import { ask, customs, sampleHall, sampleRoster } from "./sample"

const hall = sampleHall()
const settings = seatingSettings.parse({ delegationOrder: "rotated", rotateMembers: true })
let roster: Participant[] = []
beforeAll(async () => {
  roster = (await sampleRoster()).map((person) => ({ ...person, wheelchair: false, companions: 0 }))
})

/** The sample session, in which the people at these places of the list use a wheelchair. */
function arranged(places: readonly number[], session: number, more: Partial<SeatHallInput> = {}, geometry = hall) {
  const people = roster.map((person, at) => ({ ...person, wheelchair: places.includes(at) }))
  const input = { kind: "PREPARATORY", settings, customs: { ...customs, sessionOfTerm: session, sessionsInTerm: 5 } }
  const result = seatHall(ask(geometry, people, { ...input, ...more }))
  const sitting = (person: Participant): Seat[] =>
    geometry.seats.filter(({ id }) =>
      result.assignments.some((one) => one.seatId === id && one.participationId === person.id),
    )
  const free = geometry.seats.filter(
    ({ id, accessible }) => accessible && !result.assignments.some(({ seatId }) => seatId === id),
  )
  const users = people
    .filter(({ wheelchair }) => wheelchair)
    .map((person) => {
      const mates = people.filter((mate) => mate.groupId === person.groupId && !mate.wheelchair).flatMap(sitting)
      const way = (seat: Seat): number => Math.min(...mates.map(({ x, y }) => Math.hypot(x - seat.x, y - seat.y)))
      const [seat] = sitting(person)
      return { name: person.name, seat, way: seat ? way(seat) : Number.NaN, freeWay: Math.min(...free.map(way)) }
    })
  return { ...result, users }
}

const withSeats = (...ids: string[]): HallGeometry => ({
  ...hall,
  seats: hall.seats.map((seat) => ({ ...seat, accessible: ids.includes(seat.id) })),
})

it.each([1, 2, 3, 4, 5])(
  "session %i: no free accessible seat is nearer to the delegation, and who sits apart is named",
  (session) => {
    let apart = 0
    for (let first = 4; first < 110; first += 21) {
      const constraints = defaultConstraints({ geometry: hall })
      const { users, notes } = arranged([first, first + 115], session, { constraints })
      const named = notes.flatMap((note) => (note.code === "accessible_apart" ? note.name : []))
      for (const { name, seat, way, freeWay } of users) {
        expect(seat?.accessible).toBe(true)
        expect(way, name).toBeLessThanOrEqual(freeWay + 1e-9)
        if (way > 3.2) expect(named).toContain(name)
        if (way < 1.5) expect(named).not.toContain(name)
      }
      apart += named.length
    }
    expect(apart).toBeGreaterThan(0)
  },
)

it("a wish to sit near a door takes nobody off their accessible seat", () => {
  const near = { id: "door", kind: "near", who: { traits: ["wheelchair"] }, target: "door", within: 2, weight: 90 }
  const { users, verdicts } = arranged([10], 1, { constraints: [constraint.parse(near)] }, withSeats("0/3/12"))
  expect(users.map(({ seat }) => seat?.id)).toEqual(["0/3/12"])
  expect(verdicts).toMatchObject([{ holds: false }])
})

it("a requirement that must hold chooses among the accessible seats", () => {
  const where = { rows: [{ area: "0", from: 11, to: 11 }] }
  const zone = constraint.parse({ id: "zone", kind: "zone", who: { traits: ["wheelchair"] }, where })
  const { users } = arranged([10], 1, { constraints: [zone] })
  expect(users).toMatchObject([{ seat: { accessible: true, rowIndex: 11 } }])
})
