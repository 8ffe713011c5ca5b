import type { Translator } from "next-intl"
import { oncePer, Recent } from "@/lib/kernel/recent"
import type { ItineraryEntry, PlanSnapshot } from "@/lib/session/itineraries/schema"

/** The sessions that somebody has on their schedule, past ones included. */
export const attendedEntries = (entries: readonly ItineraryEntry[]): ItineraryEntry[] =>
  entries.filter(({ cancelled, removed, away }) => !cancelled && !removed && !away)

/** The sessions that somebody can still go to, by time. */
export function comingEntries(entries: readonly ItineraryEntry[], now: Date): ItineraryEntry[] {
  const present = now.toISOString()
  return attendedEntries(entries)
    .filter(({ endsAt }) => endsAt > present)
    .sort((a, b) => (a.startsAt < b.startsAt ? -1 : a.startsAt > b.startsAt ? 1 : 0))
}

export const remarksOf = ({ dress, note }: ItineraryEntry, t: Translator<"notices">): string[] =>
  [dress && t("mail.dress", { dress }), note].filter(Boolean)

/** At most `most` rows of a schedule, in their order: the first one, which says when to come, and then those of the lowest rank. */
export function chooseEssentials<Row>(rows: readonly Row[], most: number, rankOf: (row: Row) => number): Row[] {
  const [first, ...rest] = rows
  const ranked = rest.map((row) => ({ row, rank: rankOf(row) })).sort((a, b) => a.rank - b.rank)
  const chosen = new Set([first, ...ranked.map(({ row }) => row)].slice(0, most))
  return rows.filter((row) => chosen.has(row))
}

export const findBreakIds = oncePer(
  ({ meetings }: PlanSnapshot): ReadonlySet<string> =>
    new Set(meetings.filter(({ kind }) => kind === "BREAK").map(({ id }) => id)),
)

/** Within one plan, two entries with the same key read the same. These are all the values that depend on the reader. */
const wordingKey = ({
  meetingId,
  open,
  remote,
  roomOnly,
  seat,
  role,
  startsAt,
  endsAt,
  note,
}: ItineraryEntry): string =>
  open && !remote && !roomOnly && !seat
    ? meetingId
    : JSON.stringify([meetingId, open, remote, roomOnly, seat, role, startsAt, endsAt, note])

/** Words each list of one plan's sessions once, because thousands of readers share it. The results must not be changed. */
export function memoizeWording<Words>(
  word: (sessions: readonly ItineraryEntry[]) => Words,
): (sessions: readonly ItineraryEntry[]) => Words {
  const known = new Recent<Words>(2000)
  // Numbers keep the key of a long list short.
  const numbers = new Map<string, number>()
  const numberOf = (session: ItineraryEntry): number => {
    const key = wordingKey(session)
    if (!numbers.has(key)) numbers.set(key, numbers.size)
    return numbers.get(key) as number
  }
  return (sessions) => {
    const key = sessions.map(numberOf).join()
    return known.get(key) ?? known.set(key, word(sessions))
  }
}
