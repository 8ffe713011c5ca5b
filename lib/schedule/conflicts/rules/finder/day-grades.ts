import type { Day, Grade, TimeOffer } from "./free-times"
import { GRADES } from "./free-times"
import type { TimeReason } from "./reasons"
import { isMild } from "./time-reasons"

/** The grade of a whole day. `first`: its best time. `reason`: why it is not better; null when there is none. */
export type DayGrade = {
  iso: string
  grade: Grade
  /** The number of possible times. */
  possible: number
  first: TimeOffer | null
  reason: TimeReason | null
}

/**
 * Grades days by their best time, with the reason why there is no better one. `offers` as returned by `freeTimes`, best
 * first.
 */
export const dayGrades = (days: readonly Day[], offers: readonly TimeOffer[]): DayGrade[] =>
  days.map((day) => {
    const dayOffers = offers.filter((offer) => offer.from >= day.from && offer.from < day.to)
    const [first = null] = dayOffers
    const grade = first?.grade ?? "poor"
    const reason = first ? (first.reasons.find((candidate) => !isMild(candidate)) ?? first.reasons[0] ?? null) : null
    const possible = dayOffers.filter((offer) => offer.grade !== "poor").length
    return {
      iso: day.iso,
      grade,
      possible,
      first,
      reason: first || dayOffers.length > 0 ? reason : { code: "other_day" },
    }
  })

/** Consecutive possible times: the meeting can begin anywhere between `from` and `latest`. */
export type Stretch = { from: number; latest: number; best: TimeOffer }

/** Joins consecutive possible times of the same kind, by time. */
export function stretchesOf(offers: readonly TimeOffer[], step: number): Stretch[] {
  const found: Stretch[] = []
  const possible = offers.filter((offer) => offer.grade !== "poor").sort((a, b) => a.from - b.from)
  for (const offer of possible) {
    const last = found[found.length - 1]
    const alike = last && offer.grade === last.best.grade && offer.optionalBusy === last.best.optionalBusy
    if (alike && offer.from - last.latest <= step) last.latest = offer.from
    else found.push({ from: offer.from, latest: offer.from, best: offer })
  }
  return found
}

/** The stretches for a meeting that is at `now`, each with its nearest time as the best: by grade, then nearest first. */
export function nearestStretches(offers: readonly TimeOffer[], step: number, now: number): Stretch[] {
  const distance = ({ from }: TimeOffer): number => Math.abs(from - now)
  return stretchesOf(offers, step)
    .map((stretch) => {
      const own = offers.filter(({ from }) => from >= stretch.from && from <= stretch.latest)
      return { ...stretch, best: own.reduce((a, b) => (distance(b) < distance(a) ? b : a), stretch.best) }
    })
    .sort(({ best: a }, { best: b }) => GRADES.indexOf(a.grade) - GRADES.indexOf(b.grade) || distance(a) - distance(b))
}
