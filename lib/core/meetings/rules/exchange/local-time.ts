import { dayOf, instantOf, timeOf, type Zone } from "@/lib/kernel/zoned"

/**
 * A wall-clock time in minutes since the epoch. `gap`: the clock skipped this time; the offset before the gap is used.
 */
export type LocalTime = { minutes: number; gap: boolean }

/** Converts a day ("2027-01-12") and minutes after midnight to minutes since the epoch. */
export type LocalZone = { name: string; at: (day: string, clock: number) => LocalTime | null }

const pad = (n: number): string => String(n).padStart(2, "0")

export function isZone(name: string): boolean {
  try {
    new Intl.DateTimeFormat("en", { timeZone: name })
    return true
  } catch {
    return false
  }
}

/** A zone the program knows by name (IANA). */
export const knownZone = (zone: Zone): LocalZone => ({
  name: zone,
  at: (day, clock) => {
    const time = `${pad(Math.floor(clock / 60))}:${pad(clock % 60)}`
    const instant = instantOf(day, time, zone)
    if (!instant) return null
    const exists = dayOf(instant, zone) === day && timeOf(instant, zone) === time
    return { minutes: Math.floor(instant.getTime() / 60_000), gap: !exists }
  },
})

/** A zone that is always the same number of minutes ahead of UTC. */
export const fixedZone = (name: string, ahead: number): LocalZone => ({
  name,
  at: (day, clock) => {
    const midnight = Date.parse(`${day}T00:00:00Z`)
    return Number.isNaN(midnight) ? null : { minutes: midnight / 60_000 + clock - ahead, gap: false }
  },
})

export const UTC = fixedZone("UTC", 0)
