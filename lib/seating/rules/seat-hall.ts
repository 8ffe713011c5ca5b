import { unknownOf, withoutListNumber } from "@/lib/core/people/rules/name-order"
import type { Participant } from "@/lib/core/people/schema"
import type { Seat } from "@/lib/core/venues/schema"
import type { SeatGiven, SeatHallInput, SeatHallResult, SeatHold, SeatingNote, Unseated } from "../schema"
import { type Constraint, constraint } from "../schema/constraint"
import { seatedApart } from "./accessible"
import { seatAround } from "./around/seat-around"
import { isOnHeadSide, tableRoom } from "./around/sides"
import { hallIndex } from "./constraints/hall-index"
import { judgeConstraints } from "./constraints/judge"
import { inputNotes, reserveNotes } from "./constraints/notes"
import { reservesWanted } from "./constraints/reserves"
import { seatRulesOf } from "./constraints/seat-rules"
import { calledToStage, keptOffStage } from "./constraints/stage-rules"
import { companyOf } from "./constraints/who-where"
import { fillLeftOver } from "./left-over"
import { readLocks } from "./locks"
import { strokeRanks } from "./name-order"
import { type Obeyed, type ObeyInput, obeyConstraints } from "./obey"
import { partiesOf } from "./parties"
import { blockShift, turnOf } from "./rotation/turn"
import { type StageResult, seatStage } from "./seat-stage"
import { seatZones } from "./seat-zones"
import { stagePeople } from "./stage-people"
import { numberedTables } from "./tables/claims"
import { seatTables } from "./tables/seat-tables"
import { seatsByGivenRank } from "./top-table"
import { seatUnitsTogether } from "./units-together"
import { zoneOrder } from "./zone-order"

const NOBODY_ON_STAGE: StageResult = { given: [], left: [], notes: [] }

/**
 * 自动排座 for one meeting: the rostrum by rank and parity, the hall in zones, deputies by
 * delegation in connected blocks, within a delegation by strokes with the heads in front. Then repairs violated
 * requirements with as few changes as possible. Locked people keep their seats and are not in the result. Everybody
 * else is in `assignments`, with a reason, or in `unseated`. `holds`: seats kept for companions. `reserves`: seats kept
 * for late additions. `notes`: problems of the input. `verdicts`: results of the requirements. The same input, in any
 * order, always gives the same plan. A hall with numbered tables is seated by `seatTables`, which gets `maySplit`.
 */
export function seatHall(input: SeatHallInput, maySplit = true): SeatHallResult {
  const { geometry, settings, customs } = input
  const constraints = (input.constraints ?? []).filter((constraint) => constraint.active)
  const company = companyOf(input)
  const attending = input.participants.filter((person) => company.personOf.has(person.id))
  const rank = strokeRanks(attending, customs)
  const { locks, lockedSeat, voidLocks, notes: lockNotes } = readLocks(input, company)
  const lockedSeats = new Set(lockedSeat.values())
  const rules = seatRulesOf(constraints, hallIndex(geometry), company)

  const people = keptOffStage(stagePeople(input, rank), rules, geometry)
  const isFree = (seat: Seat): boolean => !seat.blocked && !lockedSeats.has(seat.id)
  const tables = tableRoom(geometry, isFree)
  const banquet = numberedTables(geometry).length > 0
  const stage =
    tables || (banquet && !geometry.stage) ? NOBODY_ON_STAGE : seatStage(geometry, people, customs, lockedSeat)
  const ranked = stage.given.filter((assignment) => !lockedSeat.has(assignment.participationId))
  const called = calledToStage(attending, rules, geometry, [...stage.given, ...locks])
  const onStage = [...ranked, ...called]
  const seated = new Set([...onStage.map((assignment) => assignment.participationId), ...lockedSeat.keys()])
  const zoned = new Set(zoneOrder(settings))
  const waiting = attending.filter((person) => !seated.has(person.id))
  const inHall = waiting.filter((person) => zoned.has(person.category))
  const reserve = reservesWanted(constraints, company)
  const bare = { holds: [], reserves: [], notes: [] }
  const hall = banquet
    ? { ...bare, ...seatTables(input, inHall, [...locks, ...onStage], maySplit) }
    : tables
      ? { ...bare, ...seatAround(input, tables, inHall, rank) }
      : seatZones({ input, people: inHall, isFree, rank, rules, reserve })

  const rest = banquet ? hall : fillLeftOver(geometry, hall, isFree)
  const kept = new Set([...rest.holds, ...rest.reserves].map(({ seatId }) => seatId))
  const mayGive = (seat: Seat): boolean =>
    isFree(seat) && !kept.has(seat.id) && !(tables && isOnHeadSide(tables, seat.id))
  const given = settings.hostsByRank && !banquet ? withUnitsTogether(input, inHall, rest.given, mayGive) : rest.given
  const built = { assignments: [...onStage, ...given], holds: rest.holds, reserves: rest.reserves }
  const obeyed = (banquet ? judged : obeyWithParties)({ input, company, constraints, rules, locks, ...built })
  const unseated: Unseated[] = [
    ...rest.left.map(({ id }) => ({ participationId: id, reason: { code: "no_seat_left" as const } })),
    ...waiting
      .filter((person) => !zoned.has(person.category))
      .map(({ id }) => ({ participationId: id, reason: { code: "not_in_zones" as const } })),
  ]
  return {
    ...obeyed,
    unseated,
    voidLocks,
    notes: [
      ...inputNotes(input, company),
      ...lockNotes,
      ...people.notes,
      ...stage.notes,
      ...rest.notes,
      ...reserveNotes(reserve, obeyed.reserves, inHall),
      ...(banquet || tables ? [] : seatedApart(attending, [...obeyed.assignments, ...locks], geometry)),
      ...withoutEscort(inHall, obeyed.holds),
      ...unsureOfOrder(input, inHall),
      ...rotated(input, inHall),
    ],
  }
}

/** At tables the requirements are part of the search, and moving single people afterwards would split parties. */
function judged({ input, constraints, locks, assignments, holds, reserves }: ObeyInput): Obeyed {
  const verdicts = judgeConstraints({ ...input, seats: [...assignments, ...locks], holds }, constraints)
  return { assignments, holds, reserves, verdicts }
}

/** In rows, each party below the stage is a wish of the highest weight to sit side by side. */
function obeyWithParties(fields: ObeyInput): Obeyed {
  const { company, constraints, assignments, locks } = fields
  const onStage = new Set(
    [...assignments, ...locks].filter(({ seatId }) => seatId.startsWith("stage/")).map((seat) => seat.participationId),
  )
  const parties = partiesOf(company.people.filter(({ id }) => !onStage.has(id)))
    .filter(({ length }) => length > 1)
    .flatMap((party, at): Constraint[] => {
      const wish = { id: `party-of-${at}`, kind: "nextTo", weight: 100, people: party.map(({ id }) => id) }
      const { data } = constraint.safeParse(wish)
      return data ? [data] : []
    })
  const obeyed = obeyConstraints({ ...fields, constraints: [...constraints, ...parties] })
  return { ...obeyed, verdicts: obeyed.verdicts.slice(0, constraints.length) }
}

function withUnitsTogether(
  { geometry }: SeatHallInput,
  people: readonly Participant[],
  given: readonly SeatGiven[],
  isUsable: (seat: Seat) => boolean,
): SeatGiven[] {
  const at = new Map(given.map(({ participationId, seatId }) => [participationId, seatId]))
  const moved = seatUnitsTogether(people, at, geometry, isUsable)
  const units = new Map(people.map(({ id, forUnit }) => [id, forUnit ?? ""]))
  return given.map((own) => {
    const { participationId } = own
    const seatId = moved.get(participationId) ?? own.seatId
    if (seatId === own.seatId) return own
    return { participationId, seatId, reason: { code: "units_together", unit: units.get(participationId) ?? "" } }
  })
}

function withoutEscort(people: readonly Participant[], holds: readonly SeatHold[]): SeatingNote[] {
  const holdCounts = new Map<string, number>()
  for (const { forParticipationId: id } of holds) holdCounts.set(id, (holdCounts.get(id) ?? 0) + 1)
  return people
    .filter((person) => (holdCounts.get(person.id) ?? 0) < person.companions)
    .map((person) => ({ code: "companion_without_seat", name: person.name }))
}

/** A note when the order of some people is uncertain. */
function unsureOfOrder({ customs }: SeatHallInput, people: readonly Participant[]): SeatingNote[] {
  const deputies = people.filter((person) => person.category === "DEPUTY")
  if (customs.strokeRule === "published" && seatsByGivenRank(customs)) return []
  if (customs.strokeRule === "published")
    return withoutListNumber(deputies, customs).map(({ name }) => ({ code: "without_list_number", name }))
  return deputies.flatMap((person) => {
    const characters = unknownOf(person, customs)
    return characters ? [{ code: "unknown_strokes" as const, name: person.name, characters }] : []
  })
}

/** A note that delegations were rotated, to explain why they sit elsewhere than last year. */
function rotated({ settings, customs }: SeatHallInput, people: readonly Participant[]): SeatingNote[] {
  if (settings.delegationOrder !== "rotated") return []
  const deputies = people.filter((person) => person.category === "DEPUTY" && person.groupId !== null)
  const delegations = new Set(deputies.map((person) => person.groupId)).size
  const turn = turnOf(customs)
  const shift = blockShift(delegations, turn, settings.rotationStep)
  return [
    {
      code: "delegations_rotated",
      session: turn.session,
      delegations,
      shift,
      inRows: settings.deputyLayout !== "strips",
    },
  ]
}
