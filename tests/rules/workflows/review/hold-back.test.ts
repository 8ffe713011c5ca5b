import { describe, expect, test } from "vitest"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import { findParts, PlanPair } from "@/lib/workflows/review/rules/compare"
import { groupParts, heldParts } from "@/lib/workflows/review/rules/dependencies"
import { withoutHeld } from "@/lib/workflows/review/rules/hold-back"
import { holdingBack, releasing } from "@/lib/workflows/review/rules/needs"
import { keyOf } from "@/lib/workflows/review/schema"
import { pickerOf, randomOf } from "@/tests/support/random"

const SEEDS = Array.from({ length: 300 }, (_, seed) => seed + 1)
const hour = (number) => `2027-01-13T${String(number).padStart(2, "0")}:00:00.000Z`
const person = (id, groupId) => ({
  id,
  personId: id,
  name: id,
  groupId,
  groupName: groupId,
  groupShortName: "",
  groupPosition: 0,
  category: "DEPUTY",
  rank: null,
})
const meeting = (id, from, roomId, group) => ({
  id,
  parentId: null,
  title: id,
  startsAt: hour(from),
  endsAt: hour(from + 1),
  roomId,
  scopeText: group,
  chairText: "",
  note: "",
  cancelled: false,
  agenda: [],
  chair: [],
  speak: [],
  serve: [],
})
const PLACES = [1, 2, 3, 4, 5].flatMap((from) =>
  ["r1", "r2"].map((roomId) => ({ startsAt: hour(from), endsAt: hour(from + 1), roomId })),
)
const SEATS = Array.from({ length: 20 }, (_, seat) => `s${seat}`)

/** Resolves who attends, and gives everybody a seat in the hall of the meeting's room, as a draft without problems has it. */
function resolved(plan) {
  const meetings = plan.meetings.map((own) => {
    const attend = plan.people
      .filter(({ groupId }) => own.scopeText === "all" || groupId === own.scopeText)
      .map(({ id }) => id)
    return { ...own, attend, chair: own.chair.filter((id) => plan.people.some((listed) => listed.id === id)) }
  })
  const seating = meetings
    .filter(({ scopeText }) => scopeText !== "g2")
    .map(({ id, attend, roomId }) => {
      const seats = (plan.seating.find(({ meetingId }) => meetingId === id)?.seats ?? []).filter(
        ({ participationId }) => attend.includes(participationId),
      )
      for (const participationId of attend.filter((who) => seats.every((seat) => seat.participationId !== who)))
        seats.push({ participationId, seatId: SEATS.find((free) => seats.every(({ seatId }) => seatId !== free)) })
      return { meetingId: id, hallId: `hall ${roomId}`, seats }
    })
  const used = (rows, ids) => rows.filter(({ id }) => ids.includes(id))
  const rooms = used(
    plan.allRooms,
    meetings.map(({ roomId }) => roomId),
  )
  return {
    ...plan,
    meetings,
    seating,
    rooms,
    halls: used(
      [{ id: "hall r1" }, { id: "hall r2" }],
      seating.map(({ hallId }) => hallId),
    ),
  }
}

const PUBLISHED = resolved({
  format: 2,
  event: { title: "Congress", startsOn: "2027-01-13", endsOn: "2027-01-13", zone: "UTC" },
  groups: ["g1", "g2"].map((id) => ({ id, name: id, shortName: "", position: 0 })),
  people: ["a", "b", "c", "d", "e", "f"].map((id, at) => person(id, at < 3 ? "g1" : "g2")),
  allRooms: [
    { id: "r1", name: "Hall" },
    { id: "r2", name: "Library" },
  ],
  meetings: [
    meeting("opening", 1, "r1", "all"),
    meeting("first", 2, "r1", "g1"),
    meeting("second", 2, "r2", "g2"),
    meeting("closing", 4, "r1", "all"),
  ],
  seating: [],
})

const clashes = ({ meetings }) =>
  meetings.filter((a) =>
    meetings.some(
      (b) =>
        a !== b &&
        !a.cancelled &&
        !b.cancelled &&
        a.startsAt === b.startsAt &&
        (a.roomId === b.roomId || a.attend.some((id) => b.attend.includes(id))),
    ),
  )

function edited(plan, pick, number) {
  const one = (rows, change) => {
    const chosen = pick(rows)
    return rows.flatMap((row) => (row === chosen ? change(row) : row))
  }
  const inMeeting = (change) => ({ meetings: one(plan.meetings, (own) => ({ ...own, ...change })) })
  const edits = [
    () => inMeeting(pick(PLACES)),
    () => inMeeting(pick(PLACES)),
    () => inMeeting({ note: `note ${number}` }),
    () => inMeeting({ cancelled: true }),
    () => inMeeting({ chair: [pick(plan.people).id], chairText: `chair ${number}` }),
    () => ({ meetings: [...plan.meetings, { ...meeting(`new ${number}`, 1, "r1", "g2"), ...pick(PLACES) }] }),
    () => ({ meetings: one(plan.meetings, () => []) }),
    () => ({ people: [...plan.people, person(`guest ${number}`, pick(["g1", "g2"]))] }),
    () => ({ people: one(plan.people, () => []) }),
    () => ({ people: one(plan.people, (own) => person(own.id, pick(["g1", "g2"]))) }),
    () => ({ people: one(plan.people, (own) => ({ ...own, name: `name ${number}` })) }),
    () => ({ allRooms: one(plan.allRooms, (room) => ({ ...room, name: `room ${number}` })) }),
    () => ({
      seating: one(plan.seating, (chart) => ({
        ...chart,
        seats: chart.seats.slice(1).map((seat, at) => ({ ...seat, seatId: SEATS[at + 8] })),
      })),
    }),
  ]
  const next = resolved({ ...plan, ...pick(edits)() })
  return clashes(next).length > 0 || next.meetings.length === 0 ? plan : next
}

const changesOf = (was, is) => {
  const pair = new PlanPair(was, is)
  return groupParts(pair, findParts(pair))
}
const keysOf = (changes) => changes.flatMap(({ parts }) => parts.map(({ kind, id }) => `${kind}:${id}`)).sort()

function scene(seed) {
  const random = randomOf(seed)
  const pick = pickerOf(random)
  let draft = PUBLISHED
  for (let number = 0; number < 2 + random(4); number += 1) draft = edited(draft, pick, number)
  const changes = changesOf(PUBLISHED, draft)
  const holding = (some) =>
    withoutHeld(
      new PlanPair(PUBLISHED, draft),
      heldParts(
        changes,
        some.map(({ key }) => key),
      ),
      new Map(),
    )
  const chosen = changes.filter(() => random(2) === 0)
  const heldKeys = holdingBack(
    changes,
    chosen.map(({ key }) => key),
  )
  const held = changes.filter(({ key }) => heldKeys.includes(key))
  return { draft, changes, held, holding, next: holding(chosen) }
}

describe("holding changes back", () => {
  test("the seeds hold some changes back and publish others", () => {
    expect(
      SEEDS.map(scene).filter(({ held, changes }) => held.length > 0 && held.length < changes.length).length,
    ).toBeGreaterThan(80)
  })

  test("with all of them, the published plan stays as it is", () => {
    for (const seed of SEEDS) {
      const { changes, holding } = scene(seed)
      expect(keysOf(changesOf(PUBLISHED, holding(changes))), `seed ${seed}`).toEqual([])
    }
  })

  test("publishes no part of a held change, and all of the others", () => {
    for (const seed of SEEDS) {
      const { changes, held, next } = scene(seed)
      expect(keysOf(changesOf(PUBLISHED, next)), `seed ${seed}`).toEqual(
        keysOf(changes.filter((change) => !held.includes(change))),
      )
    }
  })

  test("gives a plan in which nobody is in two places, and everybody who attends is listed and has one seat", () => {
    for (const seed of SEEDS) {
      const { next } = scene(seed)
      const listed = next.people.map(({ id }) => id)
      expect(clashes(next), `seed ${seed}`).toEqual([])
      for (const { id, attend, chair, roomId } of next.meetings) {
        expect(listed, `seed ${seed}`).toEqual(expect.arrayContaining([...attend, ...chair]))
        expect(
          next.rooms.map((room) => room.id),
          `seed ${seed}`,
        ).toContain(roomId)
        const chart = next.seating.find(({ meetingId }) => meetingId === id)
        if (!chart) continue
        expect(chart.hallId, `seed ${seed}`).toBe(`hall ${roomId}`)
        expect(chart.seats.map(({ participationId }) => participationId).sort(), `seed ${seed}`).toEqual(
          attend.toSorted(),
        )
        expect(new Set(chart.seats.map(({ seatId }) => seatId)).size, `seed ${seed}`).toBe(attend.length)
      }
    }
  })
})

test("two meetings that swap their times go together, and a note goes alone", () => {
  const [opening, first, second, closing] = PUBLISHED.meetings
  const at = ({ startsAt, endsAt }) => ({ startsAt, endsAt })
  const draft = {
    ...PUBLISHED,
    meetings: [{ ...opening, ...at(closing), note: "Bring a pen" }, first, second, { ...closing, ...at(opening) }],
  }
  expect(changesOf(PUBLISHED, draft).map((change) => keysOf([change]))).toEqual([
    ["place:closing", "place:opening"],
    ["words:opening"],
  ])
})

test("a meeting that takes the place of another is held back with it, and the other can go out alone", () => {
  const [opening, first, second, closing] = PUBLISHED.meetings
  const moved = [
    { ...opening, startsAt: hour(8), endsAt: hour(9) },
    { ...closing, startsAt: opening.startsAt, endsAt: opening.endsAt },
  ]
  const changes = changesOf(PUBLISHED, { ...PUBLISHED, meetings: [moved[0], first, second, moved[1]] })
  expect([...heldParts(changes, ["place:closing"])]).toEqual(["place:closing"])
  expect([...heldParts(changes, ["place:opening"])].sort()).toEqual(["place:closing", "place:opening"])
  expect(releasing(changes, ["place:opening", "place:closing"], ["place:closing"])).toEqual([])
})

test.each([
  ["has had", { layout: { name: "tables" } }, "tables"],
  ["has got", {}, "old"],
])(
  "a chart that %s its own layout is held back with its drawing, and the room's new one goes out",
  (_, published, kept) => {
    const planWith = (name, dinner) => ({
      ...{ event: {}, groups: [], people: [], rooms: [{ id: "r1" }] },
      halls: [{ id: "h", description: { name } }],
      meetings: ["dinner", "talk"].map((id, at) => ({ ...meeting(id, at + 1, "r1", "all"), attend: [] })),
      seating: [
        { meetingId: "dinner", hallId: "h", seats: [], ...dinner },
        { meetingId: "talk", hallId: "h", seats: [] },
      ],
    })
    const pair = new PlanPair(planWith("old", published), planWith("new", { layout: { name: "drafted" } }))
    const next = withoutHeld(pair, new Set([keyOf("seats", "dinner")]), new Map())
    expect(next.seating.map((chart) => hallOfChart(next, chart).description.name)).toEqual([kept, "new"])
  },
)
