import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import { overlaps } from "@/lib/kernel/interval"
import { oncePer } from "@/lib/kernel/recent"
import { type Engagement, GIVE_BACK_HOURS, type RotaFacts, type RotaShift } from "../schema"

/** Whether a shift still needs its people. */
export const isLive = ({ cancelled, to }: Pick<RotaShift, "cancelled" | "to">, now: number): boolean =>
  !cancelled && to > now

export const openPlaces = ({ needed, holders }: RotaShift): number => Math.max(0, needed - holders.length)

export const hasHolder = ({ holders }: RotaShift, id: string): boolean => holders.some((holder) => holder.id === id)

const shiftsByHolder = oncePer(({ shifts }: RotaFacts) =>
  groupedBy(
    shifts.filter(({ cancelled }) => !cancelled).flatMap((shift) => shift.holders.map(({ id }) => ({ id, shift }))),
    ({ id }) => id,
  ),
)

/** Somebody's shifts that are not cancelled, earliest first. */
export const shiftsOfHolder = (facts: RotaFacts, id: string): RotaShift[] =>
  (shiftsByHolder(facts).get(id) ?? []).map(({ shift }) => shift)

/** What keeps somebody from a shift; null when they are free. */
export function findConflict(facts: RotaFacts, id: string, shift: RotaShift): Engagement | null {
  const engagement = facts.engagements.get(id)?.find((other) => overlaps(other, shift))
  if (engagement) return engagement
  const other = shiftsOfHolder(facts, id).find((own) => own.id !== shift.id && overlaps(own, shift))
  return other ? { kind: "shift", id: other.id, title: other.post, from: other.from, to: other.to } : null
}

export type ShiftConflict = { readonly shift: RotaShift; readonly holderId: string; readonly cause: Engagement }

/** The holders of shifts to come who cannot be there. */
export const listConflicts = (facts: RotaFacts, now: number): ShiftConflict[] =>
  facts.shifts
    .filter((shift) => isLive(shift, now))
    .flatMap((shift) =>
      shift.holders.flatMap(({ id: holderId }) => {
        const cause = findConflict(facts, holderId, shift)
        return cause ? [{ shift, holderId, cause }] : []
      }),
    )

/** The minutes that somebody works in all. */
export const minutesWorked = (facts: RotaFacts, id: string): number =>
  shiftsOfHolder(facts, id).reduce((sum, { from, to }) => sum + to - from, 0)

export const mayGiveBack = ({ from }: Pick<RotaShift, "from">, now: number): boolean =>
  from - GIVE_BACK_HOURS * 60 > now

/** Changes with anything that a holder has to confirm. */
export const shiftStamp = (
  shifts: readonly Pick<RotaShift, "id" | "from" | "to" | "post" | "place" | "instructions">[],
): string =>
  fingerprint(
    JSON.stringify(
      shifts.map(({ id, from, to, post, place, instructions }) => [id, from, to, post, place, instructions]),
    ),
  )
