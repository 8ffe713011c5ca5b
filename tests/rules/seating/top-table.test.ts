import { expect, test } from "vitest"
import { initialSettings } from "@/lib/core/events/rules/assembly"
import { withLayout } from "@/lib/core/venues/rules/edit/layouts"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { wayTo } from "@/lib/core/venues/rules/seat-name"
import { usualHall } from "@/lib/core/venues/rules/usual-hall"
import { proposeChange } from "@/lib/seating/rules/change/propose"
import { checkSeating } from "@/lib/seating/rules/check"
import { defaultConstraints } from "@/lib/seating/rules/constraints/defaults"
import { seatHall } from "@/lib/seating/rules/seat-hall"
import { topTableSeats } from "@/lib/seating/rules/top-table"
import { seatingSettings } from "@/lib/seating/schema"
import { lateChange } from "@/lib/seating/schema/change"
import { withoutEmptyTables } from "@/lib/session/documents/rules/chart/crop"
import { CHINESE_COMPANY, LONDON, pretendProfile } from "@/tests/support/office-profile"
import { person } from "@/tests/support/paper-plan"

/** The ids are "1", "2" …, and equal the ranks. */
function arrange(layout: string, count: number, ranked: number, chairIds: string[] = []) {
  const geometry = hallGeometry(usualHall("Room", "Floor", { layout, capacity: 40 }))
  const participants = Array.from({ length: count }, (_, at) =>
    person(String(at + 1), `Guest ${at}`, { rank: at < ranked ? at + 1 : null }),
  )
  const input = {
    geometry,
    participants,
    attendIds: participants.map(({ id }) => id),
    chairGroup: null,
    chairIds,
    kind: "PLENARY",
    settings: seatingSettings.parse({}),
    customs: initialSettings("ordinary"),
    locked: [],
  }
  const { assignments } = seatHall(input)
  const taken = geometry.seats
    .flatMap((seat) =>
      assignments
        .filter(({ seatId }) => seatId === seat.id)
        .map(({ participationId }) => ({ ...seat, who: participationId })),
    )
    .sort((a, b) => a.x - b.x)
  return {
    plan: { ...input, seats: assignments, holds: [] },
    geometry,
    taken,
    findings: checkSeating({ ...input, seats: assignments, holds: [] }),
  }
}

test.each([
  [LONDON, 5, "42135"],
  [LONDON, 2, "21"],
  [CHINESE_COMPANY, 5, "53124"],
])("the top table follows the given ranks (%#)", (profile, ranked, seenFromHall) => {
  pretendProfile(profile)
  const { taken, findings } = arrange("Theatre", 30, ranked)
  expect(
    taken
      .filter(({ area }) => area === "stage")
      .map(({ who }) => who)
      .join(""),
  ).toBe(seenFromHall)
  expect(findings).toEqual([])
})

test.each([
  ["Theatre", 7, ["6", "7"]],
  ["Banquet", 11, ["11"]],
  ["Theatre", 30, []],
])("%s with %i of 30 ranked reports %j as missing from the top table", (layout, ranked, missing) => {
  pretendProfile(LONDON)
  const findings = arrange(layout, 30, ranked).findings.filter(({ code }) => code === "leaders_in_audience")
  expect(findings.flatMap(({ participationIds }) => participationIds)).toEqual(missing)
})

test.each([[[]], [["1"]], [["1", "2"]]])(
  "eight at a table of forty face each other, with the chairs %j",
  (chairIds) => {
    pretendProfile(LONDON)
    const { taken, geometry, findings } = arrange("Boardroom", 8, 8, chairIds)
    const side = (label: string) => taken.filter(({ rowLabel }) => rowLabel === label)
    expect(side("A").map(({ who }) => who)).toEqual(["4", "2", "1", "3"])
    expect(side("B").map(({ x }) => x)).toEqual(side("A").map(({ x }) => x))
    expect(taken.filter(({ x }) => Math.abs(x - geometry.axis) > 3)).toEqual([])
    expect(findings).toEqual([])
  },
)

test("all guests of a round table are sent to the same side", () => {
  const { geometry } = arrange("Banquet", 4, 0)
  expect(new Set(geometry.seats.map((seat) => `${seat.table} ${wayTo(seat, geometry).side}`)).size).toBe(4)
})

test.each(["Theatre", "Classroom", "Boardroom", "Banquet", "U-shape", "Hollow square"])(
  "a full %s seats everybody",
  (layout) => {
    pretendProfile(LONDON)
    const { taken, findings } = arrange(layout, 40, 5)
    expect(taken).toHaveLength(40)
    expect(findings).toEqual([])
    expect(JSON.stringify(taken)).not.toMatch(/\p{Script=Han}/u)
  },
)

test.each([
  ["Banquet", { added: ["new"] }],
  ["Banquet", { added: ["new"], absent: ["2"] }],
  ["Banquet", { substitutes: [{ out: "2", in: "new" }] }],
  ["Theatre", { substitutes: [{ out: "2", in: "new" }] }],
])("%s: %j brings nobody without a rank to the top table", (layout, change) => {
  const { plan, geometry } = arrange(layout, 30, 5)
  const input = {
    ...plan,
    participants: [...plan.participants, person("new", "Aaron", { rank: null })],
    attendIds: [...plan.attendIds, "new"],
  }
  const top = topTableSeats(geometry)
  for (const { seats, unseated } of proposeChange(input, lateChange.parse(change)).proposals) {
    expect(unseated).toEqual([])
    expect(seats.filter(({ seatId, participationId }) => top.has(seatId) && !/^[1-5]$/.test(participationId))).toEqual(
      [],
    )
  }
})

test.each([
  ["Rounds of 8", 8],
  ["圆桌（每桌16人）", 4],
  ["Banquet", 7],
])("%s for 64 has %i tables", (layout, tables) => {
  expect(hallGeometry(usualHall("Room", "Floor", { layout, capacity: 64 })).tables).toHaveLength(tables)
})

test("a chart leaves out the tables at which nobody sits", () => {
  const { geometry, taken } = arrange("Banquet", 5, 5)
  const { tables, seats } = withoutEmptyTables(geometry, new Set(taken.map(({ id }) => id)))
  expect([tables.length, seats.length]).toEqual([1, 10])
})

test("the editor's round tables follow the room", () => {
  const room = { layout: "Rounds of 8", capacity: 64 }
  let keys = 0
  const { sections } = usualHall("Room", "Floor", { ...room, layout: "Theatre" })
  const rows = sections.flatMap((section) => withLayout(section, "round", () => `k${keys++}`, room).rows)
  expect(rows.flatMap(({ blocks }) => blocks)).toEqual(Array(8).fill(8))
})

/** Sixty people in six groups, listed against the order of their names. The first three have a rank. */
function company(layout: string) {
  const geometry = hallGeometry(usualHall("Room", "Floor", { layout, capacity: layout === "Banquet" ? 150 : 80 }))
  const participants = Array.from({ length: 60 }, (_, at) =>
    person(`p${at}`, `${"魏黄赵林陈李刘田王丁"[Math.floor(at / 6)]}明`, {
      rank: at < 3 ? at + 1 : null,
      listNumber: at + 1,
      groupId: `g${at % 6}`,
      groupPosition: at % 6,
      wheelchair: at === 59,
    }),
  )
  const base = { ...arrange(layout, 1, 0).plan, geometry, participants, attendIds: participants.map(({ id }) => id) }
  const input = { ...base, constraints: defaultConstraints(base) }
  const { assignments, notes } = seatHall(input)
  const seatOf = (id: string) =>
    geometry.seats.find((seat) =>
      assignments.some(({ seatId, participationId }) => seatId === seat.id && participationId === id),
    )
  return { plan: { ...input, seats: assignments }, notes, seatOf }
}

test.each(["Theatre", "Classroom", "Banquet", "Boardroom"])(
  "%s: nobody moves for a guest who leaves or joins",
  (layout) => {
    const { plan } = company(layout)
    const recommended = (input: typeof plan, change: object) =>
      proposeChange(input, lateChange.parse(change), ["recommended"]).proposals[0]
    for (const id of plan.attendIds.slice(3, 15))
      expect(recommended(plan, { absent: [id] })).toMatchObject({ counts: { moved: 0, removed: 1 }, findings: [] })
    expect(recommended(plan, { absent: ["p0"] })).toMatchObject({ errors: 0, unseated: [] })
    const participants = [...plan.participants, person("new", "丁一", { rank: null, groupId: "g2" })]
    expect(
      recommended({ ...plan, participants, attendIds: [...plan.attendIds, "new"] }, { added: ["new"] }),
    ).toMatchObject({ counts: { moved: 0, made: 1 }, findings: [] })
  },
)

test("a Chinese company sits in the order of its list, with no note about accessible seats", () => {
  pretendProfile(CHINESE_COMPANY)
  const { plan, notes } = company("Theatre")
  expect(plan.seats.find(({ participationId }) => participationId === "p3")?.reason).toMatchObject({
    code: "list_position",
    position: 1,
  })
  expect(notes).toEqual([])
})

test("a dinner uses consecutive tables", () => {
  const { plan, seatOf } = company("Banquet")
  const used = new Set(plan.attendIds.map((id) => seatOf(id)?.table))
  expect(used).toEqual(new Set(plan.geometry.tables.slice(0, used.size).map(({ id }) => id)))
})

test.each([0, 3])("a dinner with %i ranked guests uses no more tables than it needs", (ranked) => {
  const { plan } = company("Banquet")
  const participants = plan.participants
    .slice(0, 39 + ranked)
    .map((guest, at) => ({ ...guest, rank: at < ranked ? at + 1 : null }))
  const { assignments } = seatHall({ ...plan, participants, attendIds: participants.map(({ id }) => id) })
  expect(assignments).toHaveLength(participants.length)
  const tables = assignments.map(({ seatId }) => plan.geometry.seats.find(({ id }) => id === seatId)?.table)
  expect(new Set(tables).size).toBe(ranked > 0 ? 5 : 4)
})
