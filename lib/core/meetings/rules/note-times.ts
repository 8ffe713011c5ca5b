import { timesIn } from "@/lib/kernel/when/find"

/** The days and times in a meeting's remarks that do not move with it, as "15 minutes before" does. */
export const fixedTimesIn = (note: string): string[] =>
  timesIn(note)
    .filter(({ phrase }) => phrase && (phrase.from.time || !phrase.from.shift))
    .map(({ words }) => words)
