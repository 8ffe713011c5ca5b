const MINUTE = 60_000

/** `seconds`: until the minute is over, and the count begins anew. */
export type Allowance = { readonly allowed: boolean; readonly remaining: number; readonly seconds: number }

/** Counts requests by key, in minutes that begin with a key's first request. `now` is in milliseconds. */
export function rateLimit(most: number): (key: string, now: number) => Allowance {
  const minutes = new Map<string, { ends: number; used: number }>()
  return (key, now) => {
    // Entries are in the order in which they end.
    for (const [other, { ends }] of minutes) {
      if (ends > now) break
      minutes.delete(other)
    }
    const minute = minutes.get(key) ?? { ends: now + MINUTE, used: 0 }
    minute.used += 1
    minutes.set(key, minute)
    const seconds = Math.ceil((minute.ends - now) / 1000)
    return { allowed: minute.used <= most, remaining: Math.max(0, most - minute.used), seconds }
  }
}
