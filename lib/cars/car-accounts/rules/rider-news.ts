// What has changed for the riders of one trip. A driver's phone runs this itself.

export type PickUp = Readonly<{ who: string; at: number }>

/** `at`: the new time, or that of the one pick-up that is dropped; null where somebody no longer rides at all. */
export type RiderNews = Readonly<{ kind: (typeof KINDS)[number]; who: string; at: number | null }>
const KINDS = ["dropped", "added", "moved"] as const

/** One party's pick-ups that are gone and those that are new. The nearest two are one that has moved. */
function newsOfParty(who: string, before: readonly number[], after: readonly number[]): RiderNews[] {
  if (after.length === 0) return [{ kind: "dropped", who, at: null }]
  const gone = new Set(before.filter((at) => !after.includes(at)))
  const fresh = new Set(after.filter((at) => !before.includes(at)))
  const pairs = [...gone]
    .flatMap((was) => [...fresh].map((at) => ({ was, at })))
    .sort((a, b) => Math.abs(a.at - a.was) - Math.abs(b.at - b.was))
  const moved: number[] = []
  for (const { was, at } of pairs) {
    if (!gone.has(was) || !fresh.has(at)) continue
    gone.delete(was)
    fresh.delete(at)
    moved.push(at)
  }
  const times = { dropped: [...gone], added: [...fresh], moved }
  return KINDS.flatMap((kind) => times[kind].map((at) => ({ kind, who, at })))
}

/** Who is no longer fetched, who is added, and whose time has moved. */
export function riderNews(known: readonly PickUp[], pickUps: readonly PickUp[]): RiderNews[] {
  const timesIn = (all: readonly PickUp[], who: string): number[] =>
    all.filter((pickUp) => pickUp.who === who).map(({ at }) => at)
  return [...new Set([...known, ...pickUps].map(({ who }) => who))]
    .flatMap((who) => newsOfParty(who, timesIn(known, who), timesIn(pickUps, who)))
    .sort((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind))
}
