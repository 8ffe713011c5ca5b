import { displayNames } from "@/lib/core/people/rules/display-names"
import { unitAndPost } from "@/lib/core/people/rules/unit-and-post"
import type { Participant } from "@/lib/core/people/schema"
import { isSame } from "@/lib/kernel/same"
import type { SeatParts } from "../../schema"
import type { ReleaseSeat, SeatDifference, SeatedList } from "../../schema/release"

const onStage = (seat: ReleaseSeat | undefined): boolean => seat?.seatId.startsWith("stage/") ?? false

const partsOf = (seat: ReleaseSeat | undefined): SeatParts | null =>
  seat ? { section: seat.section, row: seat.row, label: seat.label, ...(seat.at ? { at: seat.at } : {}) } : null

const sameSeat = (a: ReleaseSeat | undefined, b: ReleaseSeat | undefined): boolean =>
  a?.seatId === b?.seatId && a?.section === b?.section && a?.row === b?.row && a?.label === b?.label

/**
 * The differences between two states of one meeting's seats by person: another seat (or the same place with another
 * number), a seat gained or lost, another name or post on the card. People without a seat in both are left out. The
 * stage comes first, then by delegation and list. People with the same name get an addition.
 */
export function seatDifferences(before: SeatedList, after: SeatedList): SeatDifference[] {
  const seatsBefore = new Map(before.seats.map((seat) => [seat.participationId, seat]))
  const seatsAfter = new Map(after.seats.map((seat) => [seat.participationId, seat]))
  const old = new Map(before.people.map((person) => [person.id, person]))
  const known = new Map([...before.people, ...after.people].map((person) => [person.id, person]))
  const names = displayNames([...known.values()])
  const found: { difference: SeatDifference; person: Participant }[] = []
  for (const [id, person] of known) {
    const was = seatsBefore.get(id)
    const is = seatsAfter.get(id)
    if (!was && !is) continue
    const earlier = was && is ? old.get(id) : undefined
    const nameBefore = earlier && earlier.name !== person.name ? earlier.name : null
    const postBefore = earlier && unitAndPost(earlier) !== unitAndPost(person) ? unitAndPost(earlier) : null
    if (sameSeat(was, is) && nameBefore === null && postBefore === null) continue
    const difference = {
      participationId: id,
      name: names.get(id) ?? person.name,
      groupName: person.groupName,
      before: partsOf(was),
      after: partsOf(is),
      nameBefore,
      postBefore,
      post: unitAndPost(person),
      onStage: onStage(was) || onStage(is),
    }
    found.push({ difference, person })
  }
  return found
    .sort(
      (a, b) =>
        Number(b.difference.onStage) - Number(a.difference.onStage) ||
        Number(a.person.groupId === null) - Number(b.person.groupId === null) ||
        a.person.groupPosition - b.person.groupPosition ||
        a.person.listNumber - b.person.listNumber ||
        (a.person.id < b.person.id ? -1 : 1),
    )
    .map(({ difference }) => difference)
}

/**
 * 主席台 changed after approval: the number of the latest approved release, how many people differ, and the first
 * names.
 */
export type RostrumAlarm = { number: number; people: number; names: string[] }

/**
 * Checks whether the stage has changed since the plan was approved: somebody has another seat
 * there, joined or left, or has another card. Null when nothing has changed. Once the meeting is over, a new post is no change.
 */
export function rostrumAlarmOf(
  number: number,
  approved: SeatedList,
  now: SeatedList,
  isOver = false,
): RostrumAlarm | null {
  const changed = seatDifferences(approved, now).filter(
    ({ onStage: isOnStage, before, after, nameBefore }) =>
      isOnStage && (!isOver || nameBefore !== null || !isSame(before, after)),
  )
  return changed.length === 0
    ? null
    : { number, people: changed.length, names: changed.slice(0, 5).map((difference) => difference.name) }
}
