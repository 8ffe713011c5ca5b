import type { Participant } from "@/lib/core/people/schema"
import { blocksPublishing } from "@/lib/kernel/severity"
import type { SeatHold, SeatingFinding, SeatReserve, SeatTaken } from "../../schema"
import { checkSeating } from "../check"
import { asRequired, checkConstraints } from "../check-constraints"
import { type Asked, askedOf } from "../constraints/asked"
import { seatsByGivenRank } from "../top-table"
import type { ChangeInput, SortedOut } from "./sort-out"

/** Findings that are new or worse after a change. */
export type Judgement = {
  errors: number
  warnings: number
  codes: string[]
  findings: readonly SeatingFinding[]
  /** The people and seats they concern. */
  people: ReadonlySet<string>
  seats: ReadonlySet<string>
}
export type Judge = (
  seats: readonly SeatTaken[],
  holds: readonly SeatHold[],
  reserves: readonly SeatReserve[],
) => Judgement

/**
 * Compares the checks of the plan before and after a change. Looks only at people the change can affect: the
 * delegations of those in `concerned`, everybody on the stage and in the front row. `asked`: the requirements before
 * the change.
 */
export function judgeOf(plan: SortedOut, concerned: ReadonlySet<string>, asked: Asked): Judge {
  const { input } = plan
  const inFront = new Set<string>()
  for (const seat of input.geometry.seats) if (seat.area === "stage" || seat.rowIndex === 0) inFront.add(seat.id)
  const groups = new Set<string>()
  for (const participant of input.participants)
    if (participant.groupId !== null && concerned.has(participant.id)) groups.add(participant.groupId)
  const affected = (participant: Participant): boolean =>
    participant.groupId !== null && groups.has(participant.groupId)
  const looked = new Set<string>()
  for (const participant of input.participants) {
    const front = participant.presidiumDuty !== "" || inFront.has(plan.was.get(participant.id) ?? "")
    if (front || affected(participant) || concerned.has(participant.id)) looked.add(participant.id)
  }
  // People of other delegations are included only for the front row, so their delegations cannot be judged.
  const peopleOf = ({ participants }: ChangeInput): Participant[] =>
    participants
      .filter(({ id }) => looked.has(id))
      .map((participant) => (affected(participant) ? participant : { ...participant, groupId: null }))
  const participants = peopleOf(input)
  const partOf = (whole: ChangeInput): ChangeInput => ({
    ...whole,
    participants: whole.participants === input.participants ? participants : peopleOf(whole),
    attendIds: whole.attendIds.filter((id) => looked.has(id)),
  })
  const after = partOf(input)
  const before = findings(plan.before, partOf(plan.before), looked, plan.before, asked)
  const known = new Map(before.map((finding) => [keyOf(finding), weight(finding)]))
  const askedNow = askedOf(input, input.constraints ?? [])
  return (seats, holds, reserves) => {
    const found = findings(input, after, looked, { seats, holds, reserves }, askedNow)
    const worse = found.filter((finding) => weight(finding) > (known.get(keyOf(finding)) ?? 0))
    const errors = worse.filter((finding) => blocksPublishing(finding) || finding.code === "without_seat").length
    return {
      errors,
      warnings: worse.length - errors,
      codes: [...new Set(worse.map((finding) => finding.code))],
      findings: worse,
      people: new Set(worse.flatMap((finding) => finding.participationIds)),
      seats: new Set(worse.flatMap((finding) => finding.seatIds)),
    }
  }
}

type Seats = Pick<ChangeInput, "seats" | "holds" | "reserves">

/** The checks for a part of the plan. Requirements are judged on the whole plan. */
function findings(
  whole: ChangeInput,
  part: ChangeInput,
  looked: ReadonlySet<string>,
  { seats, holds, reserves = [] }: Seats,
  asked: Asked,
): SeatingFinding[] {
  const constraints = whole.constraints ?? []
  const own = seats.filter((seat) => looked.has(seat.participationId))
  const ofBlocks = seatsByGivenRank(whole.customs) ? constraints.filter(({ kind }) => kind === "contiguous") : []
  const found = checkSeating({ ...part, constraints: ofBlocks, seats: own, holds, reserves })
  if (constraints.length === 0) return found
  const plan = { ...whole, seats, holds, reserves }
  return [...asRequired(found, constraints, plan), ...checkConstraints(plan, constraints, asked)]
}

function keyOf(finding: SeatingFinding): string {
  switch (finding.code) {
    case "rostrum_order":
      return `${finding.code}/${finding.row}`
    case "delegation_split":
    case "head_not_in_front":
    case "stroke_order":
      return `${finding.code}/${finding.delegation}`
    case "empty_in_front":
      return `${finding.code}/${finding.onStage}`
    case "rotation_not_applied":
      return `${finding.code}/${finding.delegation}`
    case "not_at_listed_table":
    case "listed_table_missing":
    case "listed_table_too_small":
    case "stranger_at_reserved_table":
      return `${finding.code}/${finding.table}`
    case "constraint_broken":
      return `${finding.code}/${finding.number}`
    case "without_seat":
    case "rostrum_unranked":
    case "leaders_in_audience":
    case "blocks_not_rotated":
    case "last_rows_again":
      return finding.code
    default:
      return `${finding.code}/${finding.participationIds.join()}/${finding.seatIds.join()}`
  }
}

const weight = (finding: SeatingFinding): number =>
  finding.code === "delegation_split" ? finding.parts : "count" in finding ? Number(finding.count) : 1
