import { isDeputyHead, isHead } from "@/lib/core/people/rules/heads"
import type { Participant } from "@/lib/core/people/schema"
import type { HallGeometry } from "@/lib/core/venues/schema"
import { oncePer } from "@/lib/kernel/recent"
import type { SeatHallInput } from "../../schema"
import type { Where, Who } from "../../schema/constraint"
import { attendingOf } from "../attending"
import { stagePeople } from "../stage-people"

/** The participants of a meeting, their properties, and who belongs on the stage. */
export type Company = {
  people: readonly Participant[]
  personOf: ReadonlyMap<string, Participant>
  speakers: ReadonlySet<string>
  chairs: ReadonlySet<string>
  onStage: ReadonlySet<string>
}

export type CompanyInput = Pick<
  SeatHallInput,
  "participants" | "attendIds" | "chairGroup" | "chairIds" | "speakerIds" | "kind" | "settings"
>

/** All participants, sorted by id, so that the order of the input does not matter. */
export function companyOf(input: CompanyInput): Company {
  const attending = attendingOf(input.attendIds)
  const people = byId(input.participants).filter(({ id }) => attending.has(id))
  const { front, behind } = stagePeople(input, new Map())
  return {
    people,
    personOf: new Map(people.map((person) => [person.id, person])),
    speakers: new Set(input.speakerIds),
    chairs: new Set(input.chairIds),
    onStage: new Set([...front, ...behind].map(({ person }) => person.id)),
  }
}

const byId = oncePer((people: readonly Participant[]) => [...people].sort((a, b) => (a.id < b.id ? -1 : 1)))

const HAN = /^(汉|汉族|)$/u

const TRAIT: Record<Who["traits"][number], (person: Participant, company: Company) => boolean> = {
  head: isHead,
  deputyHead: isDeputyHead,
  speaker: ({ id }, { speakers }) => speakers.has(id),
  chair: ({ id }, { chairs }) => chairs.has(id),
  wheelchair: ({ wheelchair }) => wheelchair,
  nearExit: ({ nearExit }) => nearExit,
  minority: ({ ethnicity }) => !HAN.test(ethnicity),
  woman: ({ sex }) => sex === "FEMALE",
}

/**
 * The participants that `who` matches. People who belong on the stage match only by name: "deputies sit on the ground
 * floor" does not include the presidium. With `stageToo` they always match ("observers never sit here").
 */
export function peopleIn(who: Who, company: Company, stageToo = false): Participant[] {
  const named = new Set(who.people)
  const categories = new Set<string>(who.categories)
  const groups = new Set(who.groups)
  return company.people.filter((person) => {
    if (named.has(person.id)) return true
    if (!stageToo && company.onStage.has(person.id)) return false
    return (
      categories.has(person.category) ||
      (person.groupId !== null && groups.has(person.groupId)) ||
      who.traits.some((trait) => TRAIT[trait](person, company))
    )
  })
}

/** For every seat of the hall in order: 1 = matched by `where`. */
export function seatsIn(where: Where, geometry: HallGeometry): Uint8Array {
  const areas = new Set(where.areas)
  const ids = new Set(where.seats)
  const tables = new Set(where.tables)
  const meant = new Uint8Array(geometry.seats.length)
  for (const [index, seat] of geometry.seats.entries()) {
    const inRow = where.rows.some(
      ({ area, from, to }) => area === seat.area && seat.rowIndex >= from && seat.rowIndex <= to,
    )
    const atTable = seat.table !== undefined && tables.has(seat.table)
    if (areas.has(seat.area) || ids.has(seat.id) || atTable || inRow) meant[index] = 1
  }
  return meant
}
