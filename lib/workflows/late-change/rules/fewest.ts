import { blocksPublishing } from "@/lib/kernel/severity"
import type { WorkedProposal } from "@/lib/seating/rules/change/propose"
import type { ChangeInput } from "@/lib/seating/rules/change/sort-out"
import { checkRostrumRows } from "@/lib/seating/rules/check-stage"
import type { SeatingFinding } from "@/lib/seating/schema"
import type { SeatChange } from "@/lib/seating/schema/change"

type Plan = { readonly input: ChangeInput; readonly change: SeatChange }

/** Somebody leaves, and nobody's precedence changes. */
const onlyLeaves = ({ input, change }: Plan): boolean =>
  change.absent.length > 0 && change.chairs?.[input.meetingId ?? ""] === undefined

/** The rows of the rostrum on which a card is touched, by their labels. */
function stageRows({ geometry }: ChangeInput, { cards }: WorkedProposal): Set<string> {
  const touched = new Set(cards.flatMap(({ from, to }) => [from, to]))
  return new Set(
    geometry.seats.filter(({ id, area }) => area === "stage" && touched.has(id)).map(({ rowLabel }) => rowLabel),
  )
}

const isOrderOf = (rows: ReadonlySet<string>, finding: SeatingFinding): boolean =>
  finding.code === "rostrum_order" && finding.onStage === "yes" && rows.has(finding.row)

/** An absence leaves an empty seat by nature. That matters only if the office has forbidden it. */
const isHarmlessGap = (finding: SeatingFinding): boolean =>
  finding.code === "constraint_broken" && finding.kind === "noLoneSeat" && !blocksPublishing(finding)

/** The delegation has to sit together, and would if the absentee still had their seat. */
function isSplitByGap(plan: Plan, { cards }: WorkedProposal, finding: SeatingFinding): boolean {
  if (finding.code !== "delegation_split" || !blocksPublishing(finding) || !onlyLeaves(plan)) return false
  const onStage = new Set(plan.input.geometry.seats.flatMap(({ id, area }) => (area === "stage" ? id : [])))
  return cards.every(({ to }) => to === null || onStage.has(to))
}

/**
 * The findings of a solution. After 补位 or 留空 for an absence, each side of a rostrum row is still in order, but left and right no
 * longer alternate. That is `excused`: the change waives it. A waiver is for certain people on certain seats, so any other way that
 * touches such a row and leaves it out of order makes it `worse`. A delegation that only the absentee's empty seat divides is excused too.
 */
export function findingsOf(plan: Plan, proposal: WorkedProposal): Record<"worse" | "excused", SeatingFinding[]> {
  const keepsOrder = proposal.method === "closeUp" || proposal.method === "leaveGap"
  const rows = onlyLeaves(plan) ? stageRows(plan.input, proposal) : new Set<string>()
  const after = rows.size > 0 ? checkRostrumRows({ ...plan.input, ...proposal }) : []
  const ofOrder = after.filter((finding) => isOrderOf(rows, finding))
  const splits = proposal.findings.filter((finding) => isSplitByGap(plan, proposal, finding))
  const others = proposal.findings.filter(
    (finding) =>
      !isOrderOf(rows, finding) &&
      !splits.includes(finding) &&
      !(plan.change.absent.length > 0 && isHarmlessGap(finding)),
  )
  return keepsOrder
    ? { worse: others, excused: [...ofOrder, ...splits] }
    : { worse: [...others, ...ofOrder], excused: splits }
}

/**
 * Of these solutions, the recommended one first, that which moves the fewest cards and can be published; of equal ones, that with the
 * fewest findings. The order of rank on a rostrum, and a delegation that sits together, come before few moves. A new order of precedence is always seated as recommended.
 */
export function fewestMoves(plan: Plan, proposals: readonly WorkedProposal[]): WorkedProposal | undefined {
  const [usual] = proposals
  if (!usual || plan.change.ranks.length > 0) return usual
  if (!onlyLeaves(plan) && stageRows(plan.input, usual).size > 0) return usual
  const works = (proposal: WorkedProposal): boolean => {
    const { worse, excused } = findingsOf(plan, proposal)
    return proposal.unseated.length <= usual.unseated.length && excused.length === 0 && !worse.some(blocksPublishing)
  }
  const byMoves = [...proposals].sort(
    (a, b) => a.counts.moved - b.counts.moved || a.findings.length - b.findings.length,
  )
  return byMoves.find(works) ?? usual
}
