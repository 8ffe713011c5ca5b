import type { Interval } from "@/lib/kernel/interval"

/** Nobody is sent away for fewer minutes than these, only to come back without a bus. */
const WORTH_GOING = 30

/**
 * Whether somebody stays for their next meeting at a venue, and does not take the bus back from there. `out`: their bus to that meeting,
 * if they have one.
 */
export const staysFor = (next: Pick<Interval, "from">, back: Interval, out: Interval | null): boolean =>
  out ? out.from < back.to : next.from < back.to + WORTH_GOING + (back.to - back.from)
