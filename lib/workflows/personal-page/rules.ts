import type { PersonLine } from "@/lib/core/contracts/person-lines"

export type NounLine = PersonLine & { readonly noun: string }

/** Minutes within which a line leads, even when the person's next meeting comes first. */
const SOON = 120
/** More lines than this would push the seat off a phone's first screen. */
const MOST_LEADING = 3

/**
 * Divides lines into those above the card of the person's next meeting, which begins at `nextMeeting`, and those below it. What
 * cannot wait comes first, then what comes soon, then what is late, then the rest by time. Instants are minutes since the epoch.
 */
export function arrangeLines<Line extends PersonLine>(lines: readonly Line[], nextMeeting: number | null, now: number) {
  const timeOf = ({ at }: Line): number => at ?? Number.MAX_SAFE_INTEGER
  const rankOf = (line: Line): number =>
    line.urgency === "now" ? 0 : line.urgency === "late" ? 2 : timeOf(line) <= now + SOON ? 1 : 3
  const sorted = lines.toSorted((a, b) => rankOf(a) - rankOf(b) || timeOf(a) - timeOf(b))
  const leading = sorted.filter(
    (line, at) =>
      line.urgency === "now" ||
      (at < MOST_LEADING && (rankOf(line) < 3 || nextMeeting === null || timeOf(line) <= nextMeeting)),
  )
  return { leading, later: sorted.slice(leading.length) }
}
