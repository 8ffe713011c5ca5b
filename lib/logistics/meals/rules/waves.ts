import type { Participant } from "@/lib/core/people/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Interval } from "@/lib/kernel/interval"
import { partyKey } from "@/lib/logistics/buses/rules/propose"
import type { CountedSitting, Wave } from "../schema"
import { servingsOf } from "./orders"

/** Minutes between two waves. */
const WAVE_MINUTES = 15

/** The last waves of a short sitting begin together, so that all have time to eat. */
export const waveStart = ({ from, to }: Interval, wave: number): number =>
  Math.max(from, Math.min(from + wave * WAVE_MINUTES, to - WAVE_MINUTES))

/**
 * The waves of a buffet, of whole delegations. Those in a stored wave stay in it, so that a late name changes nobody's time. The
 * others go into the first that has room. None for a sitting that is served at once.
 */
export function wavesOf(sitting: CountedSitting, participants: readonly Participant[]): Wave[] {
  if (sitting.style !== "buffet" || sitting.waveSize === 0) return []
  const servings = servingsOf(sitting.diners)
  const inHall = participants.filter(({ id }) => servings.get(id)?.packed === false)
  const parties = groupedBy(inHall, partyKey)
  const headsOf = (keys: readonly string[]): number =>
    keys.reduce((sum, key) => sum + (parties.get(key)?.length ?? 0), 0)
  const waves = sitting.waves.map((keys) => keys.split(" ").filter((key) => parties.has(key)))
  const stored = new Set(waves.flat())
  for (const key of [...parties.keys()].filter((party) => !stored.has(party))) {
    const wave = waves.find((keys) => keys.length === 0 || headsOf([...keys, key]) <= sitting.waveSize)
    if (wave) wave.push(key)
    else waves.push([key])
  }
  return waves.map((keys, at) => ({ from: waveStart(sitting, at), parties: keys, heads: headsOf(keys) }))
}

/** The waves as a sitting stores them. */
export const storedWaves = (waves: readonly Wave[]): string[] => waves.map(({ parties }) => parties.join(" "))
