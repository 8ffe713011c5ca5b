import type { Participant } from "@/lib/core/people/schema"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { hallDescription } from "@/lib/core/venues/schema"
import { checkSeating } from "@/lib/seating/rules/check"
import { rostrumAlarmOf } from "@/lib/seating/rules/release/difference"
import { seatHall } from "@/lib/seating/rules/seat-hall"
import { strayPlan } from "@/lib/seating/rules/stray-plan"
import { type SeatTaken, seatingSettings } from "@/lib/seating/schema"
import type { PlanToCheck } from "@/lib/seating/schema/plan-to-check"
import { tableSettings } from "@/lib/seating/schema/table"
import { staleCounts } from "@/lib/session/documents/rules/printed/stale"
import { staleCards } from "@/lib/session/documents/rules/printed/stale-cards"
import type { PrintedRecord } from "@/lib/session/documents/schema/printed"
import { requirement } from "@/tests/rules/seating/constraints/small"
import { ask, customs, person } from "@/tests/rules/seating/sample"
import { dinnerAt } from "@/tests/support/tables/planted"
import { cleanEvent, NINE } from "./clean-event"

const numbering = { scheme: "left-to-right" }
const HALL = hallGeometry(
  hallDescription.parse({
    name: "大礼堂",
    stage: { name: "主席台", rows: [{ label: "1", blocks: [5] }], numbering },
    sections: [
      { name: "池座", rows: [..."123456789"].map((label) => ({ label, blocks: [12] })), numbering, doors: ["东门@1"] },
    ],
  }),
)
/** Four delegations of eighteen, five on the rostrum, and six observers. */
const PEOPLE: readonly Participant[] = [
  ...cleanEvent()
    .plan.participants.slice(0, 72)
    .map((deputy, at) => ({ ...deputy, groupPosition: at % 4 })),
  ...["王建国", "李龚", "陈平", "刘洋", "杨帆"].map((name, at) =>
    person(`r${at}`, { name, rank: at + 1, presidiumDuty: "常务主席" }),
  ),
  ...["何秀珍", "高远", "林静", "罗建明", "谢敏", "方启明"].map((name, at) =>
    person(`o${at}`, { name, category: "OBSERVER" }),
  ),
]
const ROTATING = { delegationOrder: "rotated", rotateMembers: true, insideOrder: "rows", deputyRows: 6 }
const SESSION = { ...customs, sessionOfTerm: 2 }

function arranged(settings: object = {}): Pick<PlanToCheck, "seats" | "holds"> {
  const input = ask(HALL, PEOPLE, { customs: SESSION, settings: seatingSettings.parse({ ...ROTATING, ...settings }) })
  const { assignments, holds } = seatHall(input)
  return { seats: assignments, holds }
}
const ARRANGED = arranged()

/** A plenary as the engine seats it at the second session of a term. `approved` and `printed`: changes to what was approved and printed. */
export function cleanSeats() {
  const input = ask(HALL, PEOPLE, { customs: SESSION, settings: seatingSettings.parse(ROTATING) })
  const plan: PlanToCheck = { ...input, ...ARRANGED }
  const unchanged = (people: readonly Participant[]) => people
  return { plan, roomHallId: "hall", approved: unchanged, printed: unchanged }
}
type Seats = ReturnType<typeof cleanSeats>

/** What the rules of seating and printing make of it, as the checks get it. */
export function seatFacts({ plan, roomHallId, approved, printed }: Seats) {
  const about = { meetingId: "p0", title: "第一次全体会议" }
  const seats = plan.seats.map((seat) => ({ ...seat, section: "", row: "", label: seat.seatId }))
  const cardsOf = (people: readonly Participant[]) =>
    seats.map(({ participationId: id, seatId }) => {
      const name = people.find((listed) => listed.id === id)?.name ?? ""
      return { id, name, post: "", seatId, seat: seatId, group: "" }
    })
  const cards = cardsOf(printed(plan.participants))
  const print: PrintedRecord = {
    id: "print",
    kind: "name-cards",
    meetingId: "p0",
    versionNumber: 1,
    releaseNumber: null,
    contents: { kind: "cards", part: "all", posts: "none", cards, full: true, removed: [], choices: {} },
    userName: "",
    createdAt: new Date(0),
  }
  const stale = staleCounts({ cards: staleCards([print], cardsOf(plan.participants)), sheets: [] })
  const findings = [
    ...strayPlan({
      meeting: { roomId: "room" },
      plan: { seats, hallId: "hall" },
      hall: { name: "大礼堂" },
      roomHallId,
    }),
    ...checkSeating(plan),
  ]
  const alarm = rostrumAlarmOf(1, { people: approved(plan.participants), seats }, { people: plan.participants, seats })
  return {
    seating: [{ ...about, from: NINE, findings, alarm }],
    prints: stale.cards > 0 ? [{ ...about, ...stale }] : [],
  }
}

type Fault = (seats: Seats, n: number) => unknown
const inPlan =
  (change: (plan: PlanToCheck, n: number) => Partial<PlanToCheck>): Fault =>
  (seats, n) =>
    Object.assign(seats, { plan: { ...seats.plan, ...change(seats.plan, n) } })
const changed = (id: string, patch: Partial<Participant>) => (people: readonly Participant[]) =>
  people.map((listed) => (listed.id === id ? { ...listed, ...patch } : listed))
const exchanged = ({ seats }: PlanToCheck, a: string, b: string): { seats: SeatTaken[] } => ({
  seats: seats.map((seat) => ({ ...seat, seatId: seat.seatId === a ? b : seat.seatId === b ? a : seat.seatId })),
})
const seatOf = ({ seats }: PlanToCheck, id: string) => seats.find((seat) => seat.participationId === id)?.seatId ?? ""
const sitterAt = ({ seats }: PlanToCheck, id: string) =>
  seats.find(({ seatId }) => seatId === id)?.participationId ?? ""
const without = ({ seats }: PlanToCheck, id: string) => ({ seats: seats.filter((seat) => seat.participationId !== id) })
/** A seat in the middle one of a delegation's three columns. */
const inBlock = (row: number, n: number) => `0/${row}/${1 + 3 * (n % 4)}`

/** Two tables of four, with four observers at the first and `o4` at the second. */
const atTables = (patch: Partial<Participant>, more: Partial<PlanToCheck> = {}): Fault =>
  inPlan((_, n) => {
    const guests = PEOPLE.filter(({ category }) => category === "OBSERVER").slice(0, 5)
    const seats = guests.map(({ id }, at) => ({ participationId: id, seatId: at < 4 ? `0/0/${at}` : `0/1/${n % 4}` }))
    return { ...dinnerAt([4, 4], changed("o4", patch)(guests)), seats, holds: [], ...more }
  })

export const SEAT_FAULTS: Record<string, Fault> = {
  party_split: atTables({ guestOfId: "o0" }),
  not_at_listed_table: atTables({ tableName: "1号桌" }),
  listed_table_missing: atTables({ tableName: "9号桌" }),
  listed_table_too_small: inPlan((_, n) => {
    const guests = PEOPLE.slice(0, 3 + (n % 3)).map((guest) => ({ ...guest, tableName: "1号桌" }))
    const seats = guests.map(({ id }, at) => ({ participationId: id, seatId: at < 2 ? `0/0/${at}` : `0/1/${at}` }))
    return { ...dinnerAt([2, 6], guests), seats, holds: [] }
  }),
  stranger_at_reserved_table: atTables(
    {},
    { tables: tableSettings.parse({ reserved: [{ tableId: "0/1", for: { unit: "县财政局" } }] }) },
  ),
  without_seat: inPlan((plan, n) => without(plan, `o${n % 6}`)),
  not_attending: inPlan(({ attendIds }, n) => ({ attendIds: attendIds.filter((id) => id !== `o${n % 6}`) })),
  other_hall: (seats, n) => Object.assign(seats, { roomHallId: n % 2 ? null : "other" }),
  unusable_seat: inPlan((plan, n) => exchanged(plan, seatOf(plan, `o${n % 6}`), "0/9/0")),
  rostrum_order: inPlan((plan, n) => exchanged(plan, "stage/0/2", `stage/0/${[0, 1, 3, 4][n % 4]}`)),
  rostrum_unranked: inPlan(({ participants }) => ({ participants: changed("r4", { rank: null })(participants) })),
  leaders_in_audience: inPlan((plan) => ({
    ...without(plan, "r4"),
    attendIds: plan.attendIds.filter((id) => id !== "r4"),
    participants: changed("o0", { duty: "常委会副主任" })(plan.participants).map((one) => ({
      ...one,
      presidiumDuty: "",
    })),
  })),
  rostrum_changed: (seats, n) => Object.assign(seats, { approved: changed(`r${n % 5}`, { post: "副主任" }) }),
  constraint_broken: inPlan((_, n) => ({
    constraints: [
      requirement({ kind: "zone", who: { people: [`o${n % 6}`] }, where: { rows: [{ area: "0", from: 0, to: 1 }] } }),
    ],
  })),
  delegation_split: inPlan((plan, n) => exchanged(plan, `0/5/${2 + 3 * (n % 4)}`, `0/8/${2 + 3 * (n % 4)}`)),
  head_not_in_front: inPlan((plan, n) => {
    // The head lets the next three pass, so that the others keep their order.
    const left = 3 * (n % 4)
    const headId = sitterAt(plan, `0/0/${left}`)
    const moved = { ...plan }
    for (const seatId of [`0/0/${left + 1}`, `0/0/${left + 2}`, `0/1/${left}`])
      moved.seats = exchanged(moved, seatOf(moved, headId), seatId).seats
    return moved
  }),
  stroke_order: inPlan((plan, n) => exchanged(plan, inBlock(1, n), inBlock(3 + (n % 3), n))),
  rotation_not_applied: inPlan((plan, n) => {
    const isOwn = ({ participationId: id }: SeatTaken) =>
      PEOPLE.some((listed) => listed.id === id && listed.groupId === `g${n % 4}`)
    return {
      seats: [...plan.seats.filter((seat) => !isOwn(seat)), ...arranged({ rotateMembers: false }).seats.filter(isOwn)],
    }
  }),
  blocks_not_rotated: inPlan(() => arranged({ delegationOrder: "leftToRight" })),
  last_rows_again: inPlan((plan, n) => ({
    history: [{ personId: sitterAt(plan, `0/5/${n}`), session: 1, row: 6, rows: 6, groupName: "", fromCentre: 0 }],
  })),
  empty_in_front: inPlan((plan, n) => {
    const id = sitterAt(plan, `0/0/${[2, 5, 6, 9][n % 4]}`)
    return { ...without(plan, id), attendIds: plan.attendIds.filter((other) => other !== id) }
  }),
  printed_before_change: (seats, n) => Object.assign(seats, { printed: changed(`d${n}`, { name: "张三" }) }),
}
