import type { SeatingFinding } from "../schema"
import { type Constraint, isBetweenPeople } from "../schema/constraint"
import { type Asked, askedOf } from "./constraints/asked"
import { blockOf } from "./constraints/breaches"
import { judgeConstraints } from "./constraints/judge"
import type { PlanToJudge } from "./constraints/placed"

/**
 * One finding per violated requirement; an error when it is hard. Other checks say more about split delegations and
 * heads behind their members; see `asRequired`.
 */
export function checkConstraints(
  plan: PlanToJudge,
  constraints: readonly Constraint[],
  asked: Asked = askedOf(plan, constraints),
): SeatingFinding[] {
  const judged = asked.constraints.filter(({ kind }) => !Object.values(KIND_OF).includes(kind))
  if (judged.length === 0) return []
  const placeOf = new Map(
    constraints.map((constraint, index) => [constraint.id, { number: index + 1, weight: constraint.weight }]),
  )
  return judgeConstraints(plan, judged, { ...asked, constraints: judged }).flatMap((verdict): SeatingFinding[] => {
    const place = placeOf.get(verdict.constraintId)
    const { participationIds, seatIds, kind } = verdict
    if (verdict.holds || !place) return []
    return [
      {
        code: "constraint_broken",
        severity: verdict.hard ? "blocksPublishing" : "warning",
        participationIds,
        seatIds,
        number: place.number,
        kind,
        count: verdict.cost / (place.weight === "hard" ? 1 : place.weight),
        people: participationIds.length,
        name: asked.company.personOf.get(participationIds[0] ?? "")?.name ?? "",
      },
    ]
  })
}

const KIND_OF: Partial<Record<SeatingFinding["code"], Constraint["kind"]>> = {
  delegation_split: "contiguous",
  head_not_in_front: "headsInFront",
}

/** A finding that also violates a hard requirement becomes an error. */
export function asRequired(
  findings: readonly SeatingFinding[],
  constraints: readonly Constraint[],
  { participants }: Pick<PlanToJudge, "participants">,
): SeatingFinding[] {
  const hard = constraints.filter((constraint) => constraint.active && constraint.weight === "hard")
  if (hard.length === 0 || !findings.some(({ code }) => KIND_OF[code])) return [...findings]
  const groupOf = new Map(participants.map(({ id, groupId }) => [id, groupId ?? ""]))
  return findings.map((finding) => {
    const kind = KIND_OF[finding.code]
    const group = groupOf.get(finding.participationIds[0] ?? "") ?? ""
    const asked = hard.some(
      (constraint) =>
        constraint.kind === kind &&
        "groups" in constraint &&
        (constraint.groups.length === 0 || constraint.groups.includes(group)),
    )
    return asked ? { ...finding, severity: "blocksPublishing" } : finding
  })
}

/**
 * People with a requirement of their own (not for their whole delegation), which takes precedence over the order of
 * names.
 */
export function excusedFromOrder({ constraints, company, rules }: Asked): ReadonlySet<string> {
  const excused = new Set<string>()
  if (constraints.length === 0) return excused
  for (const constraint of constraints) {
    if (isBetweenPeople(constraint)) for (const id of constraint.people) excused.add(id)
  }
  const sizes = new Map<string, number>()
  for (const person of company.people) sizes.set(blockOf(person), (sizes.get(blockOf(person)) ?? 0) + 1)
  for (const { people } of rules) {
    const meant = [...people].flatMap((id) => company.personOf.get(id) ?? [])
    const counts = new Map<string, number>()
    for (const person of meant) counts.set(blockOf(person), (counts.get(blockOf(person)) ?? 0) + 1)
    for (const person of meant) {
      if ((counts.get(blockOf(person)) ?? 0) < (sizes.get(blockOf(person)) ?? 0)) excused.add(person.id)
    }
  }
  return excused
}
