import { MOST_BEDS } from "../../schema"
import { ALONE, type Board, MEN, type Sleeper, type Spot, TAKEN, WOMEN } from "./board"

const NIGHTS_LOOKED_AT = 8

/** The most of these guests that the rooms hold on one night. `sums` has a bit for each number of beds that the men can be given. */
function mostLodged(guests: readonly Sleeper[], rooms: readonly Spot[]): number {
  const [men = 0, women = 0, singles = 0] = [MEN, WOMEN, ALONE].map(
    (kind) => guests.filter((guest) => guest.kind === kind).length,
  )
  const largestFirst = rooms.map(({ beds }) => beds).sort((a, b) => b - a)
  let sums = BigInt(1)
  let beds = 0
  let most = Math.min(singles, rooms.length)
  for (const [at, size] of largestFirst.entries()) {
    sums |= sums << BigInt(size)
    beds += size
    const alone = rooms.length - at - 1
    if (alone > singles) continue
    const least = Math.max(0, Math.min(men, beds) - MOST_BEDS)
    const near = Number(BigInt.asUintN(2 * MOST_BEDS + 1, sums >> BigInt(least)))
    for (let bit = 0; bit <= 2 * MOST_BEDS; bit++)
      if ((near >> bit) & 1)
        most = Math.max(most, alone + Math.min(least + bit, men) + Math.min(beds - least - bit, women))
  }
  return most
}

/** No allocation leaves out fewer than this: it is what the worst of the busiest nights lacks by itself. */
export function fewestLeftOut({ guests, rooms, nights }: Board): number {
  const busiest = Array.from({ length: nights }, (_, night) => ({
    night,
    sleeping: guests.filter(({ from, to }) => from <= night && night < to),
  })).sort((a, b) => b.sleeping.length - a.sleeping.length)
  const lacking = busiest.slice(0, NIGHTS_LOOKED_AT).flatMap(({ night, sleeping }) => {
    const open = rooms.filter(({ holder }) => holder[night] !== TAKEN)
    const inNeed = sleeping.filter(({ stepFree }) => stepFree)
    const withoutSteps = open.filter(({ stepFree }) => stepFree)
    return [sleeping.length - mostLodged(sleeping, open), inNeed.length - mostLodged(inNeed, withoutSteps)]
  })
  return Math.max(0, ...lacking)
}
