import type { Participant } from "@/lib/core/people/schema"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { SeatingPerson } from "../../schema"
import type { Constraint } from "../../schema/constraint"
import type { RequirementsDto } from "../../schema/requirements"
import { packBits, unpackBits } from "./bits"
import { hallIndex } from "./hall-index"
import { membersOf, type Sitter } from "./placed"
import { type SeatRule, seatRulesOf } from "./seat-rules"
import { type CompanyInput, companyOf } from "./who-where"

/** Requirements prepared for judging single moves. */
export type Requirements = {
  constraints: readonly Constraint[]
  /** Seat rules by requirement. */
  rulesOf: ReadonlyMap<string, readonly Omit<SeatRule, "constraint">[]>
  personOf: ReadonlyMap<string, Sitter>
  /** Members of each delegation and work group, and the deputies only. */
  membersOf: { all: ReadonlyMap<string, readonly Sitter[]>; deputies: ReadonlyMap<string, readonly Sitter[]> }
}

/** The requirements of a plan as sent to the editor, with `people` in the editor's order. */
export function requirementsDto(
  input: CompanyInput & { geometry: HallGeometry },
  constraints: readonly Constraint[],
  people: readonly Pick<Participant, "id">[],
): RequirementsDto {
  const company = companyOf(input)
  const active = constraints.filter((constraint) => constraint.active)
  const rules = active.length === 0 ? [] : seatRulesOf(active, hallIndex(input.geometry), company)
  return {
    constraints: [...constraints],
    rules: rules.map((rule) => ({
      constraintId: rule.constraint.id,
      people: packBits(people.map(({ id }) => (rule.people.has(id) ? 1 : 0))),
      allowed: packBits(rule.allowed),
    })),
    wheelchairs: active.some((constraint) => constraint.kind === "contiguous" || constraint.kind === "headsInFront")
      ? company.people.filter(({ wheelchair }) => wheelchair).map(({ id }) => id)
      : [],
  }
}

/**
 * The reverse: rebuilds the rules from the people and the hall on screen. Requirements do not apply to people who do
 * not take part.
 */
export function openRequirements(
  dto: RequirementsDto,
  people: readonly SeatingPerson[],
  geometry: HallGeometry,
): Requirements {
  const wheelchairs = new Set(dto.wheelchairs)
  const sitters = people
    .filter(({ attends }) => attends)
    .map((person) => ({ ...person, wheelchair: wheelchairs.has(person.id) }))
  const rulesOf = new Map<string, Omit<SeatRule, "constraint">[]>()
  for (const { constraintId, people: meant, allowed } of dto.rules) {
    const flags = unpackBits(meant, people.length)
    const rule = {
      people: new Set(people.flatMap(({ id }, at) => (flags[at] === 1 ? [id] : []))),
      allowed: unpackBits(allowed, geometry.seats.length),
    }
    rulesOf.set(constraintId, [...(rulesOf.get(constraintId) ?? []), rule])
  }
  const groups = [...new Set(sitters.flatMap(({ groupId }) => groupId ?? []))]
  return {
    constraints: dto.constraints,
    rulesOf,
    personOf: new Map(sitters.map((sitter) => [sitter.id, sitter])),
    membersOf: {
      all: groups.length === 0 ? new Map() : membersOf(groups, { people: sitters }),
      deputies: membersOf([], { people: sitters }),
    },
  }
}
