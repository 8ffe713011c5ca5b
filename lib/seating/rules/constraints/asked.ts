import type { HallGeometry } from "@/lib/core/venues/schema"
import type { Constraint } from "../../schema/constraint"
import { hallIndex } from "./hall-index"
import { type SeatRule, seatRulesOf } from "./seat-rules"
import { type Company, type CompanyInput, companyOf } from "./who-where"

/**
 * The participants of a meeting, and what its active requirements mean for single people. Independent of the seats, so
 * it can be computed once for all plans of the meeting.
 */
export type Asked = { constraints: readonly Constraint[]; company: Company; rules: readonly SeatRule[] }

export function askedOf(meeting: CompanyInput & { geometry: HallGeometry }, constraints: readonly Constraint[]): Asked {
  const active = constraints.filter((constraint) => constraint.active)
  const company = companyOf(meeting)
  return { constraints: active, company, rules: seatRulesOf(active, hallIndex(meeting.geometry), company) }
}
