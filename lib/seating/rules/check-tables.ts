import type { Participant } from "@/lib/core/people/schema"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SeatingFinding, SeatTaken } from "../schema"
import type { PlanToCheck, SeatedPerson } from "../schema/plan-to-check"
import { attendingOf } from "./attending"
import { notSideBySide } from "./constraints/breaches"
import { hallIndex } from "./constraints/hall-index"
import { partiesOf } from "./parties"
import { listedTables, numberedTables, reservedTables, tablesCalled } from "./tables/claims"

const NAMES_SHOWN = 5

const warningAbout = (sitting: readonly SeatedPerson[]) => ({
  severity: "warning" as const,
  participationIds: sitting.map(({ person }) => person.id),
  seatIds: sitting.map(({ seat }) => seat.id),
})

const counted = (sitting: readonly SeatedPerson[]) => ({
  count: sitting.length,
  names: { list: sitting.slice(0, NAMES_SHOWN).map(({ person }) => person.name) },
})

/** The seated members of each party that does not sit side by side. Somebody on the stage is not expected beside their party. */
export function splitParties(
  geometry: HallGeometry,
  people: readonly Participant[],
  seats: readonly SeatTaken[],
): Participant[][] {
  const index = hallIndex(geometry)
  const seatOf = new Map<string, number>()
  for (const { participationId, seatId } of seats) {
    const seat = index.at.get(seatId)
    if (seat !== undefined && index.seats[seat]?.area !== "stage") seatOf.set(participationId, seat)
  }
  return partiesOf(people.filter(({ id }) => seatOf.has(id))).filter(
    (party) =>
      party.length > 1 &&
      notSideBySide(
        { index, seatOf },
        party.map(({ id }) => id),
      ).cost > 0,
  )
}

export function checkParties({ geometry, seats }: PlanToCheck, sitting: readonly SeatedPerson[]): SeatingFinding[] {
  const placeOf = new Map(sitting.map((place) => [place.person, place]))
  if (partiesOf(placeOf.keys()).length === placeOf.size) return []
  return splitParties(geometry, [...placeOf.keys()], seats).map((party) => ({
    ...warningAbout(party.flatMap((person) => placeOf.get(person) ?? [])),
    code: "party_split",
    names: { list: party.map(({ name }) => name) },
  }))
}

/** Compares the seats with the tables that the list names, and with those that are reserved. */
export function checkTableClaims(plan: PlanToCheck, sitting: readonly SeatedPerson[]): SeatingFinding[] {
  const tables = numberedTables(plan.geometry)
  if (tables.length === 0) return []
  const attending = attendingOf(plan.attendIds)
  const people = plan.participants.filter(({ id }) => attending.has(id))
  const placeOf = new Map(sitting.map((place) => [place.person.id, place]))
  const findings: SeatingFinding[] = []
  const atListedTable = new Set<string>()
  for (const { key, written: table, people: listed } of listedTables(people)) {
    const own = new Set(tablesCalled(key, tables).map(({ id }) => id))
    const seated = listed.flatMap(({ id }) => placeOf.get(id) ?? []).filter(({ seat }) => seat.area !== "stage")
    const all = { ...warningAbout(seated), participationIds: listed.map(({ id }) => id), table, count: listed.length }
    if (own.size === 0) {
      findings.push({ ...all, code: "listed_table_missing" })
      continue
    }
    const chairs = plan.geometry.seats.filter((seat) => own.has(seat.table ?? "") && !seat.blocked)
    if (chairs.length < listed.length)
      findings.push({
        ...all,
        code: "listed_table_too_small",
        seatIds: chairs.map(({ id }) => id),
        seats: chairs.length,
      })
    for (const { person, seat } of seated) if (own.has(seat.table ?? "")) atListedTable.add(person.id)
    const away = seated.filter(({ person }) => !atListedTable.has(person.id))
    // Where its own people fill the table, its size is the only problem.
    if (away.length > 0 && seated.length - away.length < chairs.length)
      findings.push({ ...warningAbout(away), ...counted(away), code: "not_at_listed_table", table })
  }
  const reserved = reservedTables(people, plan.tables)
  for (const { id, name, label } of tables) {
    const owners = reserved.get(id)
    const strangers = owners
      ? sitting.filter(
          ({ person, seat }) => seat.table === id && !owners.has(person.id) && !atListedTable.has(person.id),
        )
      : []
    if (strangers.length > 0)
      findings.push({
        ...warningAbout(strangers),
        ...counted(strangers),
        code: "stranger_at_reserved_table",
        table: name ?? label,
      })
  }
  return findings
}
