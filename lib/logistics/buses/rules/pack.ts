/** People who should ride together. `buses`: those that they may take. `home`: where others of theirs sit already. */
export type Party = { readonly people: readonly string[]; readonly buses: readonly string[]; readonly home?: string }

/** The search for a packing that splits nobody gives up after so many tries. */
const TRIES = 20_000

/** The party's own bus first, then the emptiest, so that every bus keeps seats for latecomers. */
const inTurn = ({ buses, home }: Party, free: ReadonlyMap<string, number>): string[] =>
  [...buses].sort((a, b) => Number(b === home) - Number(a === home) || (free.get(b) ?? 0) - (free.get(a) ?? 0))

/** A bus for each of the parties, or null when the search finds no way to keep all of them whole. */
function packWhole(parties: readonly Party[], seats: ReadonlyMap<string, number>): string[] | null {
  const free = new Map(seats)
  const taken: string[] = []
  let tries = 0
  const place = (at: number): boolean => {
    const party = parties[at]
    if (!party) return true
    const tried = new Set<number>()
    for (const bus of inTurn(party, free)) {
      const left = free.get(bus) ?? 0
      if (left < party.people.length || tried.has(left) || tries++ > TRIES) continue
      tried.add(left)
      free.set(bus, left - party.people.length)
      taken[at] = bus
      if (place(at + 1)) return true
      free.set(bus, left)
    }
    return false
  }
  return place(0) ? taken : null
}

/**
 * The bus of each person. Parties stay whole where the seats allow it, and otherwise as few as possible are split, into the largest
 * parts. Whoever finds no seat is left out.
 */
export function pack(parties: readonly Party[], seats: ReadonlyMap<string, number>): Map<string, string> {
  const free = new Map(seats)
  const placed = new Map<string, string>()
  const put = (people: readonly string[], bus: string): void => {
    for (const id of people) placed.set(id, bus)
    free.set(bus, (free.get(bus) ?? 0) - people.length)
  }
  const fits = ({ people }: Party, bus: string): boolean => (free.get(bus) ?? 0) >= people.length
  // A party that no bus can hold fills whole buses first, and its rest is a party like the others.
  const largestFirst = parties
    .map((party): Party => {
      const people = [...party.people]
      for (const bus of inTurn(party, free))
        if (!party.buses.some((other) => fits({ ...party, people }, other))) put(people.splice(0, free.get(bus)), bus)
      return { ...party, people }
    })
    .sort((a, b) => a.buses.length - b.buses.length || b.people.length - a.people.length)
  const small = largestFirst.filter((party) => party.buses.some((bus) => fits(party, bus)))
  const whole = packWhole(small, free)
  for (const [at, party] of small.entries()) {
    const tightest = () =>
      party.buses.filter((bus) => fits(party, bus)).sort((a, b) => (free.get(a) ?? 0) - (free.get(b) ?? 0))[0]
    const bus = whole ? whole[at] : tightest()
    if (bus) put(party.people, bus)
  }
  for (const party of largestFirst) {
    const rest = party.people.filter((id) => !placed.has(id))
    for (const bus of inTurn(party, free)) put(rest.splice(0, free.get(bus) ?? 0), bus)
  }
  return placed
}
