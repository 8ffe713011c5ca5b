import { parseArgs } from "node:util"
import type { Participant } from "@/lib/core/people/schema"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { Locale } from "@/lib/kernel/locale"
import { messageWith, plainValues } from "@/lib/kernel/sentence"
import { wordsFor } from "@/lib/platform/messages"
import { type Proposals, proposeChange, type WorkedProposal } from "@/lib/seating/rules/change/propose"
import { wordValues } from "@/lib/seating/rules/word-values"
import { CHANGE_METHODS, type ChangeMethod } from "@/lib/seating/schema/change"
import { writeOutput } from "../files/output"
import { isSeatingPlan } from "../files/output-kinds"
import { InputError } from "../input-error"
import { readChange } from "./change-file"
import { engineInputOf } from "./engine-input"
import { type PlanFile, planJson, readPlanFile } from "./plan-file"
import { personParts, planSeats, seatParts, seatText } from "./report"

function options(argv: readonly string[]) {
  const text = { type: "string" } as const
  const read = () =>
    parseArgs({
      args: [...argv],
      options: {
        plan: text,
        change: text,
        method: text,
        lang: text,
        json: { type: "boolean", default: false },
        output: { ...text, short: "o" },
      },
    }).values
  let values: ReturnType<typeof read>
  try {
    values = read()
  } catch (error) {
    throw new InputError("option", { problem: (error as Error).message })
  }
  const { plan, change, method } = values
  const chosen = CHANGE_METHODS.find((known) => known === (method ?? "recommended"))
  if (!chosen) throw new InputError("option", { problem: `--method ${method}` })
  if (!plan || !change) throw new InputError("option", { problem: !plan ? "--plan" : "--change" })
  return { ...values, plan, change, method: chosen }
}

/**
 * `seat change`: every way to deal with a late change with its cards in walking order; `--method` (recommended) is the one that
 * is printed first and written with -o. Exit code 0, or 1 when part of the change could not be followed.
 */
export function change(argv: readonly string[], locale: Locale): number {
  const asked = options(argv)
  const plan = readPlanFile(asked.plan, locale)
  const geometry = hallGeometry(plan.hall)
  const read = readChange(asked.change, plan.roster, geometry, locale)
  const attend = [...new Set([...plan.meeting.attend, ...read.comers])]
  const now: PlanFile = { ...plan, roster: read.roster, meeting: { ...plan.meeting, attend } }
  const seats = plan.assignments.map(({ seatId, person }) => ({ seatId, participationId: person.id }))
  const all = proposeChange({ ...engineInputOf(now, geometry), seats, holds: plan.holds }, read.change)
  const chosen = all.proposals.find(({ method }) => method === asked.method)
  if (!chosen) throw new InputError("option", { problem: `--method ${asked.method}` })
  if (asked.output) writeOutput(asked.output, `${planJson(planAfter(now, chosen, all, geometry))}\n`, isSeatingPlan)
  console.log(
    asked.json
      ? JSON.stringify(asJson(chosen, all, read.roster, geometry), null, 1)
      : lines(chosen, all, read.roster, geometry, locale).join("\n"),
  )
  return all.problems.length === 0 ? 0 : 1
}

function moveWords(proposal: WorkedProposal, roster: readonly Participant[], geometry: HallGeometry) {
  const people = new Map(roster.map((person) => [person.id, person]))
  const seatOf = new Map(geometry.seats.map((seat) => [seat.id, seat]))
  const place = (id: string | null) => {
    const seat = id === null ? undefined : seatOf.get(id)
    return seat ? seatParts(seat) : null
  }
  return proposal.cards.flatMap(({ participationId, from, to }) => {
    const person = people.get(participationId)
    return person ? [{ person: personParts(person), from: place(from), to: place(to) }] : []
  })
}

function asJson(chosen: WorkedProposal, all: Proposals, roster: readonly Participant[], geometry: HallGeometry) {
  return {
    method: chosen.method,
    moves: moveWords(chosen, roster, geometry),
    proposals: all.proposals.map((proposal) => ({
      method: proposal.method,
      ...proposal.counts,
      gaps: proposal.gaps.length,
      parity: proposal.parity,
      errors: proposal.errors,
      warnings: proposal.warnings,
      moves: moveWords(proposal, roster, geometry),
    })),
    problems: all.problems,
  }
}

function lines(
  chosen: WorkedProposal,
  all: Proposals,
  roster: readonly Participant[],
  geometry: HallGeometry,
  locale: Locale,
): string[] {
  const t = wordsFor(locale, "commands")
  const method = (code: ChangeMethod): string => t(`change.methods.${code}`)
  const head = (proposal: WorkedProposal): string[] => [
    t("change.proposal", { method: method(proposal.method), ...proposal.counts, gaps: proposal.gaps.length }),
    ...proposal.parity.map((row) => t("change.parity", row)),
  ]
  const seat = (parts: ReturnType<typeof seatParts> | null): string =>
    parts ? seatText(parts, locale) : t("change.tray")
  return [
    ...all.problems.map((problem) =>
      t("change.problem", {
        problem: messageWith(t, `change.problems.${problem.code}`, plainValues(wordValues(problem), locale)),
      }),
    ),
    ...head(chosen),
    ...moveWords(chosen, roster, geometry).map(({ person, from, to }) =>
      t("change.move", { name: person.name, from: seat(from), to: seat(to) }),
    ),
    ...all.proposals.filter((proposal) => proposal !== chosen).flatMap(head),
  ]
}

/** The plan once this was done: who dropped out takes no part any more, broken seats are blocked. */
function planAfter(plan: PlanFile, chosen: WorkedProposal, all: Proposals, geometry: HallGeometry): PlanFile {
  const locked = new Set(
    plan.assignments.filter((assignment) => assignment.locked).map((assignment) => assignment.seatId),
  )
  const roster = plan.roster.map((person) => ({ ...person, rank: all.ranks.get(person.id) ?? person.rank }))
  const seats = chosen.seats.map((seat) => ({ ...seat, locked: locked.has(seat.seatId) }))
  const seated = new Set(seats.map((seat) => seat.participationId))
  const gone = new Set(chosen.cards.filter(({ to }) => to === null).map(({ participationId }) => participationId))
  const attend = plan.meeting.attend.filter((id) => seated.has(id) || !gone.has(id))
  return {
    ...plan,
    roster,
    assignments: planSeats(seats, geometry, roster),
    holds: [...chosen.holds],
    explain: [],
    meeting: { ...plan.meeting, attend },
  }
}
