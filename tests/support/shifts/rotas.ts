import { chance, whole } from "@/lib/kernel/dice"
import type { Engagement, RotaFacts, RotaShift } from "@/lib/session/shifts/schema"

/** A shift between two hours, counted from the epoch. */
export const rotaShift = (id: string, from: number, to: number, more: Partial<RotaShift> = {}): RotaShift => ({
  id,
  from: from * 60,
  to: to * 60,
  post: id,
  place: "",
  instructions: "",
  needed: 1,
  holders: [],
  meeting: null,
  inMeetingRoom: false,
  opensDesk: false,
  cancelled: false,
  revision: 0,
  ...more,
})

export const engagement = (kind: Engagement["kind"], from: number, to: number): Engagement => ({
  kind,
  id: null,
  title: "",
  from: from * 60,
  to: to * 60,
})

/** `needed`, `engagements`: at most so many for each shift and helper. `hours`: the lengths of both. `byHand`: the share of shifts with a holder. */
export type RotaShape = {
  readonly shifts: number
  readonly helpers: number
  readonly days: number
  readonly needed: number
  readonly engagements: number
  readonly hours: readonly number[]
  readonly byHand: number
}

/** Shifts and engagements begin on a half hour from 8:00 to 17:30. Holders set by hand may have conflicts. */
export function anyRota(seed: number, shape: RotaShape): RotaFacts {
  const dice = { state: seed }
  const anyHours = (): [number, number] => {
    const from = whole(dice, shape.days) * 24 + 8 + whole(dice, 20) / 2
    return [from, from + (shape.hours[whole(dice, shape.hours.length)] as number)]
  }
  const helperIds = Array.from({ length: shape.helpers }, (_, at) => `h${at}`)
  const shifts = Array.from({ length: shape.shifts }, (_, at) =>
    rotaShift(`s${at}`, ...anyHours(), {
      needed: 1 + whole(dice, shape.needed),
      place: `place ${whole(dice, 6)}`,
      holders: chance(dice) < shape.byHand ? [{ id: `h${whole(dice, shape.helpers)}`, confirmed: false }] : [],
    }),
  )
  const kinds = ["away", "speaking", "duty"] as const
  const anyEngagements = () =>
    Array.from({ length: whole(dice, shape.engagements + 1) }, () =>
      engagement(kinds[whole(dice, 3)] ?? "away", ...anyHours()),
    )
  return {
    shifts: shifts.sort((a, b) => a.from - b.from),
    helperIds,
    engagements: new Map(helperIds.map((id) => [id, anyEngagements()])),
  }
}
