import { isHead } from "@/lib/core/people/rules/heads"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer, whileSame } from "@/lib/kernel/recent"
import type { SeatingFinding } from "../schema"
import type { PlanToCheck, SeatedPerson } from "../schema/plan-to-check"
import { excusedFromOrder } from "./check-constraints"
import { blockPlaces, readOrder, type SeatedBlock, walkedPlaces } from "./check-order"
import type { Asked } from "./constraints/asked"
import { hallIndex, partsOf } from "./constraints/hall-index"
import { countsInBlock } from "./constraints/placed"
import { isDue } from "./rotation/cut"
import { turnOf } from "./rotation/turn"
import { seatsByGivenRank } from "./top-table"

/** So many of those who sit apart are named. */
const NAMED = 8

/** All that the findings of one delegation depend on, besides the hall. */
type SeatedDelegation = SeatedBlock & { readonly delegation: string; readonly heldSeats: readonly Seat[] }

/** An edit touches one or two delegations. The others are not judged again. */
const judgeIn = oncePer((geometry: HallGeometry) =>
  whileSame(
    ({ own }: SeatedDelegation) => own[0]?.person,
    (delegation) => findingsOf(delegation, geometry),
  ),
)

/**
 * The delegation sits together, its head in its first row, the others in the order of names, rotated as
 * required.
 */
export function checkDelegations(
  plan: PlanToCheck,
  sitting: readonly SeatedPerson[],
  asked: Asked | null,
): SeatingFinding[] {
  const { geometry, settings, customs } = plan
  // An ordinary event needs unbroken blocks only if a requirement says so.
  if (seatsByGivenRank(customs) && !plan.constraints?.some(({ kind, active }) => active && kind === "contiguous"))
    return []
  const deputies = sitting.filter(
    ({ person, seat }) => person.category === "DEPUTY" && person.groupId && seat.area !== "stage",
  )
  const places = walkedPlaces(plan)
  const excusedIds: ReadonlySet<string> = asked ? excusedFromOrder(asked) : new Set()
  const { at, seats } = hallIndex(geometry)
  return [...groupedBy(deputies, ({ person }) => person.groupId)].flatMap(([groupId, group]) => {
    const own = group.filter(({ person, seat }) => countsInBlock(person, seat))
    const holds = plan.holds.filter((hold) => group.some(({ person }) => person.id === hold.forParticipationId))
    const reserves = (plan.reserves ?? []).filter((reserve) => reserve.groupId === groupId)
    const heldSeats = [...holds, ...reserves].flatMap((kept) => seats[at.get(kept.seatId) ?? -1] ?? [])
    return judgeIn(geometry)({
      delegation: group[0]?.person.groupName ?? "",
      own,
      heldSeats,
      block: blockPlaces([...own.map(({ seat }) => seat), ...heldSeats], places),
      excused: own.filter(({ person }) => excusedIds.has(person.id)).map(({ person }) => person.id),
      settings,
      customs,
    })
  })
}

function findingsOf(seated: SeatedDelegation, geometry: HallGeometry): SeatingFinding[] {
  const { delegation, own, heldSeats, settings, customs } = seated
  const { at, seats, around } = hallIndex(geometry)
  const findings: SeatingFinding[] = []
  const taken = [...own.map(({ seat }) => seat), ...heldSeats].map((seat) => at.get(seat.id) as number)
  const parts = partsOf(taken, around)
  if (parts.length > 1) {
    const apart = new Set(parts.slice(1).flatMap((part) => part.map((seat) => seats[seat]?.id)))
    const away = own.filter(({ seat }) => apart.has(seat.id))
    const who = { names: { list: away.slice(0, NAMED).map(({ person }) => person.name) }, apart: away.length }
    findings.push({ ...about("delegation_split", "warning", away), delegation, parts: parts.length, ...who })
  }
  // The order within a group is a custom of congresses.
  if (seatsByGivenRank(customs)) return findings
  const firstRow = Math.min(...own.map(({ seat }) => seat.rowIndex))
  const behind = own.filter(({ person, seat }) => isHead(person) && seat.rowIndex > firstRow)
  if (settings.headsInFront && behind.length > 0) {
    findings.push({ ...about("head_not_in_front", "warning", behind), delegation, name: behind[0]?.person.name ?? "" })
  }
  const { wrong, shift, of } = readOrder(seated)
  if (wrong.length > 0) {
    findings.push({
      ...about("stroke_order", "warning", wrong),
      delegation,
      count: wrong.length,
      name: wrong[0]?.person.name ?? "",
    })
  }
  const turn = turnOf(customs)
  if (settings.rotateMembers && wrong.length * 2 < of && !isDue(shift, of, turn)) {
    findings.push({ ...about("rotation_not_applied", "warning", own), delegation, session: turn.session })
  }
  return findings
}

function about<C extends "delegation_split" | "head_not_in_front" | "stroke_order" | "rotation_not_applied">(
  code: C,
  severity: "warning",
  people: readonly SeatedPerson[],
) {
  return {
    code,
    severity,
    participationIds: people.map(({ person }) => person.id),
    seatIds: people.map(({ seat }) => seat.id),
  }
}
