import type { ArrangeMeeting, Problem } from "../schema"

/** The number of grains shared by two half-open intervals. */
export const overlap = (a: number, aEnd: number, b: number, bEnd: number): number =>
  Math.max(0, Math.min(aEnd, bEnd) - Math.max(a, b))

/** The number of shared people: `required` at both, and `wished`, who are only preferred at one of them. */
export type Shared = { required: number; wished: number }

/** The people shared by two meetings. Nobody is in both lists of one meeting. */
export function sharedPeople(a: ArrangeMeeting, b: ArrangeMeeting): Shared {
  const inA = new Set(a.required)
  const wishedInA = new Set(a.preferred)
  const shared = { required: 0, wished: 0 }
  for (const person of b.required) {
    if (inA.has(person)) shared.required++
    else if (wishedInA.has(person)) shared.wished++
  }
  for (const person of b.preferred) if (inA.has(person) || wishedInA.has(person)) shared.wished++
  return shared
}

/** The grains of each day as [from, to). Empty for a day without grains. */
export function daySpans(problem: Problem): { from: number; to: number }[] {
  const spans = Array.from({ length: problem.days }, () => ({ from: 0, to: 0 }))
  for (const [index, { day }] of problem.grains.entries()) {
    const span = spans[day]
    if (!span) continue
    if (span.to === 0) span.from = index
    span.to = index + 1
  }
  return spans
}

/** The hold of a meeting on its room: its own grains, and in real plans set-up and clear-away, limited to the day. */
export function roomHold(
  problem: Problem,
  days: readonly { from: number; to: number }[],
  meeting: number,
  start: number,
): { from: number; to: number } {
  const end = start + (problem.meetings[meeting]?.durationInGrains ?? 0)
  const gap = problem.real?.roomGap[meeting]
  const day = days[problem.grains[start]?.day ?? -1]
  if (!gap || !day) return { from: start, to: end }
  return { from: Math.max(day.from, start - gap.before), to: Math.max(end, Math.min(day.to, end + gap.after)) }
}
